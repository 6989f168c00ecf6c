package io.nemcon.server.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.node.LedgerProtocol;
import io.nemcon.wire.WireRequest;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The transport's names for the requests are those of the services. */
class RequestNamesTest {

    /** They have numbers of their own. */
    private static final Set<String> NEWS = Set.of(
            "SERVICE",
            "WATCH_TOLD",
            "WATCH_LOST",
            "AGENT_WANTED",
            "OWNER_ASKED",
            "OWNERS_DISCONNECTED",
            "SESSION_ENDED",
            "VOTES_WANTED",
            "JOINED_DECIDED",
            "CALLS_WANTED",
            "INSTANCE_WANTED",
            "FINISHED_WANTED",
            "STEPPED_DOWN",
            "VOTERS",
            "LOCK_NEWS",
            "WAITS_WANTED");

    @Test
    void eachRequestToTheLedgerHasItsName() throws Exception {
        Map<Integer, String> names = new TreeMap<>();
        for (Field field : LedgerProtocol.class.getDeclaredFields()) {
            if (Modifier.isPublic(field.getModifiers()) && !NEWS.contains(field.getName())) {
                names.put(field.getInt(null), "request " + field.getName());
            }
        }
        assertThat(names).hasSizeGreaterThan(10);
        names.forEach((method, name) ->
                assertThat(WireRequest.nameOf(LedgerProtocol.SERVICE, method)).isEqualTo(name));
    }

    @Test
    void eachRequestOfRaftHasItsName() throws Exception {
        Set<String> names = new TreeSet<>();
        Class<?> methods = Class.forName("io.nemcon.server.raft.rpc.RaftMethod");
        for (Object method : methods.getEnumConstants()) {
            names.add("request " + method);
        }
        Set<String> known = new TreeSet<>();
        for (int method = 2; method < 2 + names.size(); method++) {
            known.add(WireRequest.nameOf(2, method));
        }
        assertThat(known).isEqualTo(names);
    }

    @Test
    void whatHasNoNameIsCalledByItsNumbers() {
        assertThat(WireRequest.nameOf(1, 99)).isEqualTo("method 99 of service 1");
        assertThat(WireRequest.nameOf(9, 1)).isEqualTo("method 1 of service 9");
    }
}
