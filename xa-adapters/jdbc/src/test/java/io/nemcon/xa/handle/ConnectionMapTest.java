package io.nemcon.xa.handle;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ConnectionMapTest {

    /** The map must not even call {@code equals} or {@code hashCode}, which Mockito cannot intercept. */
    private static Connection connection() {
        return (Connection) Proxy.newProxyInstance(
                ConnectionMapTest.class.getClassLoader(),
                new Class<?>[] {Connection.class},
                (self, method, arguments) -> {
                    throw new AssertionError("the map called " + method);
                });
    }

    @Test
    void eachConnectionKeepsItsLatestValueUntilItIsRemoved() {
        List<Connection> connections =
                Stream.generate(ConnectionMapTest::connection).limit(200).toList();
        ConnectionMap<Integer> map = new ConnectionMap<>();
        for (int i = 0; i < connections.size(); i++) {
            map.put(connections.get(i), -1);
            map.put(connections.get(i), i);
        }
        map.remove(connections.get(7));

        for (int i = 0; i < connections.size(); i++) {
            assertThat(map.get(connections.get(i))).isEqualTo(i == 7 ? null : i);
        }
        assertThat(map.get(connection())).isNull();
    }
}
