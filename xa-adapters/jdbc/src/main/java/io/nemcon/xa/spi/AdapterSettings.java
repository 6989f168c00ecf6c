package io.nemcon.xa.spi;

import com.zaxxer.hikari.util.Credentials;
import io.nemcon.agent.JdbcPasswords;
import io.nemcon.core.id.ResourceName;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Settings of one database, for its adapter. Immutable.
 *
 * @param properties of the driver, without user and password; and those of the adapter, which begin with
 *     {@code nemcon.}
 * @param verifyTimeout how long, in all, the outcome of an unanswered command is looked up before the branch is left to
 *     the agent
 * @param answerTimeout how long a prepare, commit or rollback may go unanswered before its outcome is looked up
 * @param onePhaseWitness whether a one-phase commit leaves proof of itself, at the price of a round trip or a row
 * @param login returns the present user and password, if they may change while the pool lives; null if they never do
 */
public record AdapterSettings(
        ResourceName name,
        String url,
        @Nullable String user,
        @Nullable String password,
        Map<String, String> properties,
        Duration verifyTimeout,
        Duration answerTimeout,
        boolean onePhaseWitness,
        @Nullable Supplier<Credentials> login) {

    /** Property that lets the database's own commit decide transactions. */
    public static final String MAY_DECIDE = "nemcon.mayDecide";

    public static final Duration VERIFY_TIMEOUT = Duration.ofSeconds(5);
    public static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(30);

    public AdapterSettings {
        url = Adapters.direct(url);
        properties = Map.copyOf(properties);
    }

    /** Settings with a login that never changes. */
    public AdapterSettings(
            ResourceName name,
            String url,
            @Nullable String user,
            @Nullable String password,
            Map<String, String> properties,
            Duration verifyTimeout,
            Duration answerTimeout,
            boolean onePhaseWitness) {
        this(name, url, user, password, properties, verifyTimeout, answerTimeout, onePhaseWitness, null);
    }

    /**
     * How the database takes part in transactions. A property too, because those are what agents and their
     * configuration pass on.
     */
    public Mode mode() {
        return Mode.of(properties.get(Mode.PROPERTY));
    }

    /** Whether a database that can't prepare is accepted, because its own commit may decide its transactions. */
    public boolean maySkipPrepare() {
        return mode() == Mode.LOCAL || "true".equals(properties.get(MAY_DECIDE));
    }

    /** The user, for messages. */
    public String userInWords() {
        return user == null ? "its user" : user;
    }

    /**
     * The driver's properties: all but those of the adapter, which begin with {@code nemcon.} and which no driver
     * knows.
     */
    public Map<String, String> optionsOfDriver() {
        Map<String, String> options = new HashMap<>(properties);
        options.keySet().removeIf(key -> key.startsWith("nemcon."));
        return options;
    }

    /** The present user and password. */
    public Credentials credentials() {
        return login == null ? Credentials.of(user, password) : login.get();
    }

    /** The driver's properties with the present user and password; a new object each time. */
    public Properties driverProperties() {
        Properties all = new Properties();
        all.putAll(optionsOfDriver());
        Credentials now = credentials();
        if (now.getUsername() != null) {
            all.setProperty("user", now.getUsername());
        }
        if (now.getPassword() != null) {
            all.setProperty("password", now.getPassword());
        }
        return all;
    }

    /** A copy with other timeouts. */
    public AdapterSettings withTimeouts(Duration verify, Duration answer) {
        return new AdapterSettings(name, url, user, password, properties, verify, answer, onePhaseWitness, login);
    }

    /** Leaves out passwords and properties, which may hold secrets. */
    @Override
    public String toString() {
        return "AdapterSettings[" + name + ", " + JdbcPasswords.masked(url) + "]";
    }
}
