<?xml version="1.0" encoding="UTF-8"?>
<persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
  <persistence-unit name="sales" transaction-type="RESOURCE_LOCAL">
    <class>io.nemcon.boot.comparison.Sale</class>
    <exclude-unlisted-classes/>
  </persistence-unit>
</persistence>
