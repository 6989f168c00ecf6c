package io.nemcon.agent.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DriverObjectsTest {

    /** A class as drivers have them, which remembers what was set. */
    public static class Source implements Comparable<Source> {
        final Map<String, Object> set = new HashMap<>();

        public void setURL(String url) {
            set.put("url", url);
        }

        public void setPortNumber(int port) {
            set.put("port", port);
        }

        public void setTimeout(Integer seconds) {
            set.put("timeout", seconds);
        }

        public void setTimeout(String seconds) {
            set.put("timeout", seconds);
        }

        public void setUser(String name) {
            set.put("user", name);
        }

        public void setSsl(boolean on) {
            set.put("ssl", on);
        }

        public void setSecret(char[] secret) {
            set.put("secret", String.valueOf(secret));
        }

        public void setUnit(TimeUnit unit) {
            set.put("unit", unit);
        }

        public void setServerName(String name) {
            throw new IllegalStateException("no server is called " + name);
        }

        public void setListener(Runnable listener) {
            throw new AssertionError("nothing in a configuration is a listener");
        }

        @Override
        public int compareTo(Source other) {
            return 0;
        }
    }

    private static Source make(String url, Map<String, String> properties) {
        return (Source) DriverObjects.make(Comparable.class, Source.class.getName(), url, properties);
    }

    @Test
    void propertiesAreSetByTheTypeThatTheirSettersTake() {
        Source made = make(
                "tcp://localhost",
                Map.of(
                        "port-number", "1521",
                        "timeout", "10",
                        "SSL", "true",
                        "secret", "swordfish",
                        "unit", "seconds",
                        "nemcon.class", "is Nemcon's"));

        assertThat(made.set)
                .isEqualTo(Map.of(
                        "url",
                        "tcp://localhost",
                        "port",
                        1521,
                        "timeout",
                        "10",
                        "ssl",
                        true,
                        "secret",
                        "swordfish",
                        "unit",
                        TimeUnit.SECONDS));
    }

    @Test
    void aLoginIsSetAsFarAsThereArePropertiesForIt() {
        Source made = make("", Map.of());
        DriverObjects.login(made, "app", "swordfish");

        assertThat(made.set).isEqualTo(Map.of("user", "app"));
    }

    @Test
    void whatIsWrongIsNamedWithoutTheValue() {
        assertThatThrownBy(() -> make("", Map.of("port", "1")))
                .hasMessageContaining("has no property 'port'")
                .hasMessageContaining(
                        "Its properties are: URL, portNumber, secret, serverName, ssl, timeout, unit, user");
        assertThatThrownBy(() -> make("", Map.of("portNumber", "swordfish")))
                .hasMessageContaining("'portNumber': expected a number of type Integer")
                .message()
                .doesNotContain("swordfish");
        assertThatThrownBy(() -> make("", Map.of("serverName", "swordfish")))
                .hasMessageContaining("'serverName'")
                .hasMessageContaining("no server is called ***");
    }

    @Test
    void aClassOfAnotherKindOrNoneAtAllIsRefused() {
        assertThatThrownBy(() -> DriverObjects.make(Runnable.class, Source.class.getName(), "", Map.of()))
                .hasMessageContaining("is not a java.lang.Runnable");
        assertThatThrownBy(() -> DriverObjects.make(Runnable.class, "org.example.Missing", "", Map.of()))
                .hasMessageContaining("no class org.example.Missing on the class path: add the driver's jar");
        assertThat(DriverObjects.isA(Comparable.class, Source.class.getName())).isTrue();
        assertThat(DriverObjects.isA(Runnable.class, Source.class.getName())).isFalse();
        assertThat(DriverObjects.isA(Runnable.class, "org.example.Missing")).isFalse();
    }
}
