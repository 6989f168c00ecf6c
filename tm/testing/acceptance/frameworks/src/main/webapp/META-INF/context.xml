<Context>
  <Transaction factory="io.nemcon.jndi.NemconResources"/>
  <Resource name="jdbc/orders" type="javax.sql.DataSource" factory="io.nemcon.jndi.NemconResources"
            url="${orders.url}" username="shop" password="${shop.password}"/>
  <Resource name="jdbc/stock" type="javax.sql.DataSource" factory="io.nemcon.jndi.NemconResources"
            url="${stock.url}" username="shop" password="${shop.password}" hikari.maximum-pool-size="20"/>
</Context>
