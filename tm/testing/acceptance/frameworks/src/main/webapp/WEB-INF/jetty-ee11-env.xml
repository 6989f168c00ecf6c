<!DOCTYPE Configure PUBLIC "-//Jetty//Configure//EN" "https://jetty.org/configure_10_0.dtd">
<Configure id="app" class="org.eclipse.jetty.ee11.webapp.WebAppContext">
  <New class="org.eclipse.jetty.ee11.plus.jndi.Transaction">
    <Arg>ee11</Arg><Arg><Call class="io.nemcon.jndi.NemconResources" name="userTransaction"/></Arg>
  </New>
  <New class="org.eclipse.jetty.plus.jndi.EnvEntry">
    <Arg><Ref refid="app"/></Arg><Arg>jdbc/orders</Arg>
    <Arg><Call class="io.nemcon.jndi.NemconResources" name="dataSource"><Arg>orders</Arg></Call></Arg><Arg type="boolean">true</Arg>
  </New>
  <New class="org.eclipse.jetty.plus.jndi.EnvEntry">
    <Arg><Ref refid="app"/></Arg><Arg>jdbc/stock</Arg>
    <Arg><Call class="io.nemcon.jndi.NemconResources" name="dataSource"><Arg>stock</Arg></Call></Arg><Arg type="boolean">true</Arg>
  </New>
</Configure>
