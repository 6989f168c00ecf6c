<?xml version="1.0" encoding="UTF-8"?>
<databaseChangeLog xmlns="http://www.liquibase.org/xml/ns/dbchangelog"
                   xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
                   xsi:schemaLocation="http://www.liquibase.org/xml/ns/dbchangelog http://www.liquibase.org/xml/ns/dbchangelog/dbchangelog-latest.xsd">
  <changeSet id="item" author="shop">
    <sql>CREATE TABLE item(id INT PRIMARY KEY, pieces INT NOT NULL CHECK (pieces >= 0))</sql>
  </changeSet>
</databaseChangeLog>
