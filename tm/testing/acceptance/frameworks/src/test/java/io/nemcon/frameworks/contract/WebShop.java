package io.nemcon.frameworks.contract;

import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Persistence;
import jakarta.servlet.GenericServlet;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.apache.catalina.Context;
import org.apache.catalina.startup.Tomcat;
import org.apache.tomcat.util.scan.StandardJarScanner;
import org.eclipse.jetty.ee11.webapp.WebAppContext;
import org.eclipse.jetty.server.Server;
import org.springframework.transaction.jta.JtaTransactionManager;

/** A servlet that knows only JNDI names, in Tomcat or Jetty. Spring's manager and Hibernate find everything there. */
@SuppressWarnings({"serial", "BanJNDI"}) // The names are constants, and local to the container.
public final class WebShop extends GenericServlet implements Integration {

    private static final String WEBAPP =
            Path.of("src/main/webapp").toAbsolutePath().toString();

    private final JtaTransactionManager manager = new JtaTransactionManager();
    private EntityManagerFactory unit;

    @Override
    public void service(ServletRequest request, ServletResponse response) throws IOException {
        manager.afterPropertiesSet();
        unit = Persistence.createEntityManagerFactory("orders-in-jndi");
        serve();
    }

    @Override
    public void inNewTransaction(int timeoutSeconds, Work work) {
        SpringShop.inNewTransaction(manager, timeoutSeconds, work);
    }

    @Override
    public void order(int id) {
        HibernateShop.persist(unit, id);
    }

    @Override
    public DataSource stock() throws NamingException {
        return InitialContext.doLookup("java:comp/env/jdbc/stock");
    }

    /** Takes the container's name, and a folder. */
    public static void main(String[] arguments) throws Exception {
        Path folder = Files.createTempDirectory(Path.of(arguments[1]), "container");
        int port = arguments[0].equals("TOMCAT") ? startTomcat(folder) : startJetty(folder);
        URI.create("http://127.0.0.1:" + port + "/serve").toURL().openStream().close();
        System.exit(0);
    }

    private static int startTomcat(Path folder) throws Exception {
        Tomcat tomcat = new Tomcat();
        tomcat.setBaseDir(folder.toString());
        tomcat.setPort(0);
        tomcat.getConnector().setProperty("address", "127.0.0.1");
        tomcat.enableNaming();
        tomcat.setAddDefaultWebXmlToWebapp(false);
        Context application = tomcat.addWebapp("", WEBAPP);
        ((StandardJarScanner) application.getJarScanner()).setScanClassPath(false);
        Tomcat.addServlet(application, "serve", WebShop.class.getName());
        application.addServletMappingDecoded("/serve", "serve");
        tomcat.start();
        return tomcat.getConnector().getLocalPort();
    }

    private static int startJetty(Path folder) throws Exception {
        Server jetty = new Server(new InetSocketAddress("127.0.0.1", 0));
        WebAppContext application = new WebAppContext(WEBAPP, "/");
        application.setTempDirectory(folder.toFile());
        application.setThrowUnavailableOnStartupException(true);
        application.addServlet(WebShop.class, "/serve");
        jetty.setHandler(application);
        jetty.start();
        return jetty.getURI().getPort();
    }
}
