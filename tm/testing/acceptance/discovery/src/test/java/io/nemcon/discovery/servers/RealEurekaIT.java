package io.nemcon.discovery.servers;

import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.group.GroupLaunch;
import io.nemcon.harness.group.TmGroup;
import io.nemcon.wire.WireEndpoint;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.netflix.eureka.server.EnableEurekaServer;

/** Compares a node's answers with those of Spring Cloud's Eureka server. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class RealEurekaIT {
    private static final Pattern TIMES_AND_COUNTERS = Pattern.compile(
            ".*/(versions__delta|lastUpdatedTimestamp|leaseInfo/(registration|lastRenewal|eviction|serviceUp)Timestamp)");

    /** Outside of a delta, clients ignore it. A node does not remember it there. */
    private static final Pattern ALSO_ACTIONS = Pattern.compile(TIMES_AND_COUNTERS + "|.*/actionType");

    @EnableAutoConfiguration
    @EnableEurekaServer
    static class Server {}

    @Test
    @Tag("release")
    void theSameRequestsGetTheSameAnswers(@TempDir Path folder) throws Exception {
        try (Teardown teardown = new Teardown()) {
            String node = FreePorts.address();
            String real = FreePorts.address();
            teardown.add(
                    TmGroup.start(folder, GroupLaunch.of(1).withSettings(number -> Map.of("eureka.listen", node))));
            teardown.add(new SpringApplicationBuilder(Server.class)
                    .properties(
                            "server.address=127.0.0.1",
                            "server.port=" + WireEndpoint.parse(real).port(),
                            "spring.cloud.consul.enabled=false",
                            "spring.cloud.inetutils.ignored-interfaces=.*",
                            "eureka.instance.hostname=127.0.0.1",
                            "eureka.client.register-with-eureka=false",
                            "eureka.client.fetch-registry=false",
                            "eureka.client.service-url.defaultZone=http://" + real + "/eureka/",
                            "eureka.server.use-read-only-response-cache=false",
                            "eureka.server.wait-time-in-ms-when-sync-empty=0",
                            "spring.main.banner-mode=off",
                            "logging.level.root=ERROR")
                    .run());
            Comparison.awaitAnswer(real, "/eureka/apps/", "applications");
            Comparison.awaitAnswer(node, "/eureka/apps/", "applications");
            compare(
                    new Comparison(real + "/eureka", node + "/eureka", ALSO_ACTIONS),
                    new Comparison(real + "/eureka", node + "/eureka", TIMES_AND_COUNTERS));
        }
    }

    private static void compare(Comparison both, Comparison deltas) throws Exception {
        both.read("/apps/", "/apps/STOCK", "/apps/STOCK/a:1", "/instances/a:1");
        both.write("PUT", "/apps/STOCK/a:1?status=UP&lastDirtyTimestamp=5", "");
        both.write("POST", "/apps/STOCK", instance("stock", "a:1", "UP", 5));
        both.write("POST", "/apps/STOCK", instance("stock", "b", "STARTING", 5));
        both.write("POST", "/apps/ORDERS", instance("orders", "c", "UP", 5));
        both.write("POST", "/apps/OTHER", instance("stock", "d", "UP", 5));
        both.write("POST", "/apps/STOCK", "{'instance':{'instanceId':'e','app':'STOCK'}}");
        both.read(
                "/apps/",
                "/apps/STOCK",
                "/apps/stock",
                "/apps/STOCK/a:1",
                "/instances/b",
                "/vips/stock",
                "/svips/orders");
        deltas.read("/apps/delta");

        both.write("PUT", "/apps/STOCK/a:1?status=UP&lastDirtyTimestamp=5", "");
        both.write("PUT", "/apps/STOCK/a:1?status=UP&lastDirtyTimestamp=6", "");
        both.write("PUT", "/apps/STOCK/a:1?status=UP&lastDirtyTimestamp=4", "");
        both.write("POST", "/apps/STOCK", instance("stock", "b", "UP", 6));
        both.write("POST", "/apps/STOCK", instance("stock", "b", "DOWN", 5));
        both.write("PUT", "/apps/STOCK/b/metadata?colour=red", "");
        both.write("PUT", "/apps/STOCK/a:1/status?value=OUT_OF_SERVICE&lastDirtyTimestamp=5", "");
        both.write("PUT", "/apps/STOCK/nobody/status?value=OUT_OF_SERVICE", "");
        both.read("/apps/");
        both.write("POST", "/apps/STOCK", instance("stock", "a:1", "UP", 7));
        both.read("/apps/STOCK/a:1");
        both.write("DELETE", "/apps/STOCK/a:1/status?value=UP&lastDirtyTimestamp=7", "");
        both.read("/apps/STOCK/a:1");

        both.write("DELETE", "/apps/ORDERS/c", "");
        both.write("DELETE", "/apps/ORDERS/c", "");
        both.write("DELETE", "/apps/ORDERS/c/status", "");
        both.read("/apps/", "/instances/c");
    }

    private static String instance(String service, String id, String status, int dirtyTimestamp) {
        return """
                {'instance':{'instanceId':'%2$s','app':'%5$s','hostName':'host.example','ipAddr':'10.0.0.7','status':'%3$s',
                'overriddenStatus':'UNKNOWN','vipAddress':'%1$s','secureVipAddress':'%1$s','countryId':1,
                'port':{'$':8080,'@enabled':'true'},'securePort':{'$':443,'@enabled':'false'},
                'dataCenterInfo':{'@class':'com.netflix.appinfo.InstanceInfo$DefaultDataCenterInfo','name':'MyOwn'},
                'leaseInfo':{'renewalIntervalInSecs':30,'durationInSecs':900},'metadata':{'zone':'north'},
                'homePageUrl':'http://host.example:8080/','statusPageUrl':'http://host.example:8080/info',
                'healthCheckUrl':'http://host.example:8080/health','lastDirtyTimestamp':'%4$d'}}""".formatted(service, id, status, dirtyTimestamp, service.toUpperCase(Locale.ROOT));
    }
}
