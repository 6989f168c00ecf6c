package io.nemcon.xa.handle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;

import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every JDBC method of a handle's statements and result sets reaches the driver, until the branch is sealed. */
class ForwardingTest implements WorkListener {

    private static final Set<String> ANSWERED_BY_WRAPPER =
            Set.of("unwrap", "isWrapperFor", "getConnection", "getStatement");
    private static final Set<String> ALLOWED_WHEN_SEALED =
            Set.of("unwrap", "isWrapperFor", "close", "isClosed", "cancel");

    private final List<String> calls = new ArrayList<>();
    private final WorkGate gate = new WorkGate(
            BranchId.of(new Gtrid(new GroupId(1), 1, new SessionId(1), 1), new ResourceName("orders"), 0),
            driver(Connection.class),
            new Active(),
            this);
    private int work;

    private static final class Active implements BranchContext {
        @Override
        public long millisLeft() {
            return Long.MAX_VALUE;
        }

        @Override
        public void requireActive() {}

        @Override
        public void setRollbackOnly(String why, Throwable cause) {
            throw new AssertionError(why, cause);
        }
    }

    @Override
    public void worked(boolean onlyRead) {
        work++;
    }

    @Override
    public void failed(SQLException error) {
        throw new AssertionError(error);
    }

    /** Returns an object of the driver, which records its calls. */
    private <T> T driver(Class<T> type) {
        return mock(type, call -> {
            calls.add(describe(call.getMethod(), call.getRawArguments()));
            Class<?> result = call.getMethod().getReturnType();
            return Statement.class.isAssignableFrom(result) || result == ResultSet.class
                    ? driver(result)
                    : sample(result, 0);
        });
    }

    private static String describe(Method method, Object[] args) {
        return method.getName() + Arrays.toString(method.getParameterTypes()) + Arrays.deepToString(args);
    }

    /** Returns a value that differs by its position, so that swapped arguments show. */
    private static Object sample(Class<?> type, int position) {
        if (type == int.class) {
            return position;
        } else if (type == String.class) {
            return "select " + position;
        } else if (type.isArray()) {
            return Array.newInstance(type.getComponentType(), 0);
        }
        return type.isPrimitive() && type != void.class ? Array.get(Array.newInstance(type, 1), 0) : null;
    }

    private static Object[] argumentsOf(Method method) {
        Object[] args = new Object[method.getParameterCount()];
        Arrays.setAll(args, i -> sample(method.getParameterTypes()[i], i));
        return args;
    }

    private Object open(Class<?> type) throws SQLException {
        Connection handle = gate.newHandle();
        if (type == ResultSet.class) {
            return handle.createStatement().executeQuery("select 1");
        } else if (type == CallableStatement.class) {
            return handle.prepareCall("call it()");
        }
        return type == Statement.class ? handle.createStatement() : handle.prepareStatement("select 1");
    }

    @ParameterizedTest
    @ValueSource(classes = {Statement.class, PreparedStatement.class, CallableStatement.class, ResultSet.class})
    void eachMethodReachesTheDriverAndThoseThatRunSqlPassTheGate(Class<?> type) throws Exception {
        Object wrapper = open(type);
        for (Method method : type.getMethods()) {
            if (ANSWERED_BY_WRAPPER.contains(method.getName())) {
                continue;
            }
            calls.clear();
            work = 0;

            Object result = method.invoke(wrapper, argumentsOf(method));

            assertThat(calls).containsExactly(describe(method, argumentsOf(method)));
            boolean runsSql = method.getName().matches("execute.*|(insert|update|delete)Row");
            assertThat(work).as("work of %s", method).isEqualTo(runsSql ? 1 : 0);
            if (result instanceof ResultSet rows) {
                assertThat(rows.getStatement() == wrapper).as("%s", method).isTrue();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {Statement.class, PreparedStatement.class, CallableStatement.class, ResultSet.class})
    void noMethodReachesTheDriverOnceTheBranchIsSealed(Class<?> type) throws Exception {
        Object wrapper = open(type);
        gate.running().seal();
        calls.clear();

        for (Method method : type.getMethods()) {
            if (!ALLOWED_WHEN_SEALED.contains(method.getName())) {
                assertThatThrownBy(() -> method.invoke(wrapper, argumentsOf(method)))
                        .as("%s", method)
                        .hasCauseInstanceOf(SQLException.class);
            }
        }

        assertThat(calls).isEmpty();
    }
}
