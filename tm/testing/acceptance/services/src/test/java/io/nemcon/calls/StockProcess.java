package io.nemcon.calls;

import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.demo.sample.stage.SampleConfig;
import io.nemcon.fixtures.process.ParentPipe;
import io.nemcon.fixtures.process.RecordFile;
import io.nemcon.services.JoinedCalls;
import io.nemcon.services.grpc.JoiningGrpcCalls;
import io.nemcon.servlet.TransactionFilter;
import io.nemcon.torture.point.ControlProtocol;
import io.nemcon.xa.NemconDataSource;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.catalina.Context;
import org.apache.catalina.startup.Tomcat;
import org.apache.dubbo.config.ApplicationConfig;
import org.apache.dubbo.config.ProtocolConfig;
import org.apache.dubbo.config.RegistryConfig;
import org.apache.dubbo.config.ServiceConfig;
import org.apache.dubbo.rpc.model.ApplicationModel;

/**
 * Main class of the stock service: {@code StockProcess http|grpc|dubbo PORT CONFIG}. Prints {@code ready} when it
 * listens, hears the commands of {@link ControlProtocol}, and ends with its standard input.
 */
final class StockProcess {

    static final String READY = "ready";

    private StockProcess() {}

    public static void main(String[] arguments) throws Exception {
        ParentPipe parent = new ParentPipe(line -> ControlProtocol.handleCommand(line, other -> {}));
        parent.start();
        SampleConfig config = RecordFile.read(Path.of(arguments[2]), SampleConfig.class);
        int port = Integer.parseInt(arguments[1]);
        NemconConfig group = NemconConfig.group(config.endpoints())
                .name(config.name())
                .acceptedRisks("shared-database") // One test lets the caller write the same row.
                .sessionTtl(Duration.ofSeconds(5))
                .transactionTimeout(Duration.ofSeconds(20));
        try (Nemcon nemcon = Nemcon.open(group);
                NemconDataSource database =
                        config.login().dataSource(nemcon).maximumPoolSize(3).build()) {
            CalledStock stock = new TakenPieces(database);
            switch (arguments[0]) {
                case "http" -> listenToHttp(nemcon, stock, port);
                case "grpc" -> listenToGrpc(nemcon, stock, port);
                default -> listenToDubbo(nemcon, stock, port);
            }
            ParentPipe.say(READY);
            parent.awaitGo();
        }
        System.exit(0);
    }

    private static void listenToHttp(Nemcon nemcon, CalledStock stock, int port) throws Exception {
        Tomcat tomcat = new Tomcat();
        tomcat.setBaseDir(System.getProperty("java.io.tmpdir"));
        tomcat.setHostname("127.0.0.1");
        tomcat.setPort(port);
        tomcat.getConnector().setProperty("address", "127.0.0.1");
        Context context = tomcat.addContext("", null);
        Tomcat.addServlet(context, "stock", new HttpServlet() {
            private static final long serialVersionUID = 1L;

            @Override
            protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
                response.getWriter().print(stock.take(Integer.parseInt(request.getParameter("order"))));
            }
        });
        context.addServletMappingDecoded("/take", "stock");
        context.addServletContainerInitializer(
                (types, servlets) -> {
                    servlets.addFilter("transactions", TransactionFilter.required(nemcon.propagation()))
                            .addMappingForUrlPatterns(null, false, "/*");
                },
                null);
        tomcat.start();
    }

    private static void listenToGrpc(Nemcon nemcon, CalledStock stock, int port) throws IOException {
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", port))
                .addService(new GrpcStock(stock))
                .intercept(new JoiningGrpcCalls(JoinedCalls.required(nemcon)))
                .build();
        server.start();
    }

    private static void listenToDubbo(Nemcon nemcon, CalledStock stock, int port) {
        DubboOnLoopback.configure();
        ApplicationModel.defaultModel().getBeanFactory().registerBean(JoinedCalls.required(nemcon));
        ApplicationModel.defaultModel().getApplicationConfigManager().setApplication(new ApplicationConfig("stock"));
        ProtocolConfig protocol = new ProtocolConfig("dubbo", port);
        protocol.setHost(DubboOnLoopback.HOST);
        ServiceConfig<CalledStock> service = new ServiceConfig<>();
        service.setRegistry(new RegistryConfig(RegistryConfig.NO_AVAILABLE));
        service.setProtocol(protocol);
        service.setInterface(CalledStock.class);
        service.setRef(stock);
        service.export();
    }
}
