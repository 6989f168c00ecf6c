package io.nemcon.xa.spi;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariCredentialsProvider;
import com.zaxxer.hikari.util.Credentials;
import java.util.Arrays;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A user and a password. HikariCP's {@link Credentials} are the same, but exist only from its version 6 on. */
public record Login(@Nullable String user, @Nullable String password) {

    private static final boolean HAS_CREDENTIALS = hikariHas("getCredentials");
    private static final boolean HAS_PROVIDERS = hikariHas("getCredentialsProvider");

    /** Supplies the present login. {@link #current} also works with an older HikariCP. */
    public interface Source extends Supplier<Credentials> {
        Login current();

        @Override
        default Credentials get() {
            Login login = current();
            return Credentials.of(login.user(), login.password());
        }
    }

    private static boolean hikariHas(String method) {
        return Arrays.stream(HikariConfig.class.getMethods())
                .anyMatch(known -> known.getName().equals(method));
    }

    /** Returns the login with which the pool would open a connection now. */
    public static Login of(HikariConfig pool) {
        if (!HAS_CREDENTIALS) {
            return new Login(pool.getUsername(), pool.getPassword());
        }
        HikariCredentialsProvider provider = HAS_PROVIDERS ? pool.getCredentialsProvider() : null;
        Credentials now = provider == null ? pool.getCredentials() : provider.getCredentials();
        return new Login(now.getUsername(), now.getPassword());
    }

    /** Returns what the supplier has now. */
    public static Login from(Supplier<Credentials> supplier) {
        if (supplier instanceof Source source) {
            return source.current();
        }
        Credentials credentials = supplier.get();
        return new Login(credentials.getUsername(), credentials.getPassword());
    }

    /** Leaves out the password. */
    @Override
    public String toString() {
        return "Login[" + user + "]";
    }
}
