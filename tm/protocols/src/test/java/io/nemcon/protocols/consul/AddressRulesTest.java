package io.nemcon.protocols.consul;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.protocols.http.Networks;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules for addresses. They are pure functions, so no test here connects to anything or looks up a name. */
class AddressRulesTest {
    private static CheckPolicy policy(String allowed, String... nodes) {
        return new CheckPolicy(
                new Networks(allowed == null ? List.of() : List.of(allowed)),
                Set.of(Networks.numeric("10.9.0.1")),
                Stream.of(nodes).map(Networks::numeric).collect(Collectors.toSet()),
                Set.of(7650));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # caller, target, port, consul.checks.allow, a part of the refusal
            10.0.0.1,    10.0.0.1,               80,   ,            ''
            fd12::1,     fd12::1,                80,   ,            ''
            10.0.0.1,    ::ffff:10.0.0.1,        80,   ,            ''
            10.0.0.1,    10.0.0.1,               7650, ,            ''
            10.0.0.1,    10.0.0.2,               80,   10.0.0.0/24, ''
            10.0.0.1,    10.0.0.2,               80,   ,            consul.checks.allow
            10.0.0.1,    10.0.1.2,               80,   10.0.0.0/24, consul.checks.allow
            127.0.0.1,   10.9.0.1,               80,   ,            consul.checks.allow
            10.0.0.1,    127.0.0.1,              80,   0.0.0.0/0,   on one machine
            10.0.0.1,    ::1,                    80,   ::/0,        on one machine
            127.0.0.1,   127.0.0.1,              80,   0.0.0.0/0,   on one machine
            10.0.0.1,    169.254.169.254,        80,   0.0.0.0/0,   may never call
            10.0.0.1,    ::ffff:169.254.169.254, 80,   ::/0,        may never call
            169.254.0.5, 169.254.0.5,            80,   ,            may never call
            10.0.0.1,    fe80::1,                80,   ::/0,        may never call
            10.0.0.1,    fd00:ec2::254,          80,   ::/0,        may never call
            10.0.0.1,    100.100.100.200,        80,   0.0.0.0/0,   may never call
            10.0.0.1,    0.0.0.0,                80,   0.0.0.0/0,   may never call
            10.0.0.1,    ::,                     80,   ::/0,        may never call
            10.0.0.1,    224.0.0.1,              80,   0.0.0.0/0,   may never call
            10.9.0.2,    10.9.0.2,               7650, 0.0.0.0/0,   belongs to the group
            """)
    void theLeaderOfAGroupOnSeveralMachinesCallsOnlyWhatIsAllowed(
            String caller, String target, int port, String allowed, String refusal) {
        String why = policy(allowed, "10.9.0.1", "10.9.0.2")
                .refusalOf(Networks.numeric(target), port, Networks.numeric(caller));

        assertThat(why).contains(refusal);
        assertThat(why.isEmpty()).as(why).isEqualTo(refusal.isEmpty());
    }

    @Test
    void onOneMachineAClientOnLoopbackMayHaveAnyAddressOfItCheckedButNoPortOfTheGroup() {
        CheckPolicy policy = policy(null, "127.0.0.1");
        InetAddress loopback = Networks.numeric("127.0.0.1");

        assertThat(policy.refusalOf(Networks.numeric("127.0.1.1"), 80, loopback))
                .isEmpty();
        assertThat(policy.refusalOf(Networks.numeric("10.9.0.1"), 80, loopback)).isEmpty();
        assertThat(policy.refusalOf(Networks.numeric("10.9.0.2"), 80, loopback)).isNotEmpty();
        assertThat(policy.refusalOf(Networks.numeric("127.0.0.2"), 7650, loopback))
                .isNotEmpty();
        assertThat(policy.refusalOf(loopback, 80, Networks.numeric("10.0.0.1"))).isNotEmpty();
    }

    @Test
    void onlyWhatTrustedProxiesHaveAddedNamesTheClient() {
        Callers callers = new Callers(new Networks(List.of("10.1.0.0/24")));

        assertThat(callers.of("10.0.0.1", List.of("10.0.0.9"))).isEqualTo("10.0.0.1");
        assertThat(callers.of("10.1.0.1", List.of())).isEqualTo("10.1.0.1");
        assertThat(callers.of("10.1.0.1", List.of("forged, 10.0.0.9", "10.1.0.2")))
                .isEqualTo("10.0.0.9");
        assertThat(callers.of("10.1.0.1", List.of("[fd12:0::1]:4711"))).isEqualTo("fd12::1");
        assertThatThrownBy(() -> callers.of("10.1.0.1", List.of("app.example")))
                .hasMessageContaining("not a numeric address");
    }
}
