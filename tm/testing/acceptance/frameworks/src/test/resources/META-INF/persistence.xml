<persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.2">
  <persistence-unit name="orders" transaction-type="JTA">
    <class>io.nemcon.frameworks.contract.Entry</class>
    <exclude-unlisted-classes/>
  </persistence-unit>
  <persistence-unit name="orders-in-jndi" transaction-type="JTA">
    <jta-data-source>java:comp/env/jdbc/orders</jta-data-source>
    <class>io.nemcon.frameworks.contract.Entry</class>
    <exclude-unlisted-classes/>
  </persistence-unit>
</persistence>
