package io.nemcon.protocols.discovery;

import static io.nemcon.protocols.InProcessGroup.soon;
import static io.nemcon.protocols.discovery.DiscoveryGroup.eurekaInstance;
import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.node.log.Role;
import io.nemcon.protocols.discovery.DiscoveryGroup.Member;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The ports while nodes stop, start and are upgraded. */
class DiscoveryGroupIT {
    private static final String WITH_TTL = "{'Name':'stock','Port':1,'Check':{'TTL':'10m'}}";

    @TempDir
    Path folder;

    @Test
    void registrationsAtAFollowerOutliveTheLeaderAndARestartOfAllNodes() throws Exception {
        try (DiscoveryGroup group = new DiscoveryGroup(folder, 3).start()) {
            Member follower = group.with(Role.FOLLOWER);
            assertThat(follower.eureka("POST", "/apps/STOCK", eurekaInstance("stock", "e", ""))
                            .statusCode())
                    .isEqualTo(204);
            assertThat(follower.consul("PUT", "/agent/service/register", WITH_TTL)
                            .statusCode())
                    .isEqualTo(200);
            assertThat(follower.eureka("GET", "/apps/STOCK/e", "").statusCode()).isEqualTo(200);

            group.with(Role.LEADER).stop();
            soon().untilAsserted(() -> assertThat(heartbeats(follower)).containsExactly(200, 200));
            group.close();
            group.start();

            for (Member member : group.members()) {
                assertThat(member.consul("GET", "/health/service/stock?passing", "")
                                .body())
                        .contains("e.example", "service:stock");
            }
            soon().untilAsserted(() -> assertThat(heartbeats(follower)).containsExactly(200, 200));
        }
    }

    private static List<Integer> heartbeats(Member member) {
        return List.of(
                member.eureka("PUT", "/apps/STOCK/e", "").statusCode(),
                member.consul("PUT", "/agent/check/pass/service:stock", "").statusCode());
    }

    @Test
    void aNodeThatHasNotCaughtUpRefusesReadsInsteadOfListingNothing() throws Exception {
        try (DiscoveryGroup group = new DiscoveryGroup(folder, 3)) {
            Member alone = group.member(0);
            alone.start();

            assertThat(alone.eureka("GET", "/apps/", "").statusCode()).isEqualTo(503);
            assertThat(alone.consul("GET", "/health/service/stock", "").statusCode())
                    .isEqualTo(503);
        }
    }

    @Test
    void aLeaderWithoutPortsKeepsTheLeasesOfTheOtherNodesClients() throws Exception {
        try (DiscoveryGroup group = new DiscoveryGroup(folder, 3)) {
            group.members().forEach(member -> member.hasPorts = false);
            group.start();
            Member follower = group.with(Role.FOLLOWER);
            follower.stop();
            follower.hasPorts = true;
            follower.start();

            String shortLease = eurekaInstance("stock", "e", "'leaseInfo':{'durationInSecs':1}");
            soon().until(() ->
                    follower.eureka("POST", "/apps/STOCK", shortLease).statusCode() == 204);
            soon().until(() -> follower.eureka("GET", "/apps/STOCK", "").statusCode() == 404);
        }
    }

    @Test
    void withALoginAndATokenNoInstanceIsShownOrChangedWithoutThem() throws Exception {
        Path login = Files.writeString(folder.resolve("login"), "shop:a long password");
        Path token = Files.writeString(folder.resolve("token"), "a-long-token");
        try (DiscoveryGroup group =
                new DiscoveryGroup(folder, 1, "eureka.loginFile=" + login, "consul.tokenFile=" + token)) {
            Member node = group.start().member(0);
            String basic = "Basic " + Base64.getEncoder().encodeToString(Files.readAllBytes(login));

            soon().until(() ->
                    node.eureka("GET", "/apps", "", "Authorization", basic).statusCode() == 200);
            assertThat(node.eureka("GET", "/apps", "").statusCode()).isEqualTo(401);
            assertThat(node.eureka("GET", "/apps", "", "Authorization", basic + "A")
                            .statusCode())
                    .isEqualTo(401);
            assertThat(node.consul("GET", "/health/service/stock", "", "X-Consul-Token", "a-long-token")
                            .statusCode())
                    .isEqualTo(200);
            assertThat(node.consul("GET", "/health/service/stock?token=a-long-token", "")
                            .statusCode())
                    .isEqualTo(200);
            assertThat(node.consul("GET", "/health/service/stock", "", "X-Consul-Token", "")
                            .statusCode())
                    .isEqualTo(403);
            assertThat(node.consul("PUT", "/agent/service/register", WITH_TTL).statusCode())
                    .isEqualTo(403);
            assertThat(node.consul("PUT", "/agent/service/register?token=a-long-token", WITH_TTL)
                            .statusCode())
                    .isEqualTo(200);
            assertThat(node.consul("GET", "/catalog/services", "").body()).isEqualTo("{}");
            assertThat(node.consul("GET", "/catalog/services?token=wrong", "").statusCode())
                    .isEqualTo(403);
        }
    }
}
