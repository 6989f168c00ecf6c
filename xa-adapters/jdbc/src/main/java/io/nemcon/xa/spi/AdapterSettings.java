package io.nemcon.xa.spi;

import com.zaxxer.hikari.util.Credentials;
import io.nemcon.agent.JdbcPasswords;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskPolicy;
import io.nemcon.client.risk.Risks;
import io.nemcon.core.id.ResourceName;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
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
 * @param sideConnections null if side connections are opened with the URL and the login
 * @param risks those of the client that uses the database; the other constructors have risks logged as warnings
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
        @Nullable Supplier<Credentials> login,
        @Nullable SideConnections sideConnections,
        Risks risks) {

    /** Property that lets the database's own commit decide transactions. */
    public static final String MAY_DECIDE = "nemcon.mayDecide";

    /**
     * Property by which a database that the group does not know under its name goes on in local mode, with a warning,
     * instead of being refused.
     */
    public static final String MAY_BE_UNKNOWN = "nemcon.mayBeUnknown";

    /** Property that says that the application has no other resource, and no group. */
    public static final String ONLY_RESOURCE = "nemcon.onlyResource";

    /** Property that says that the database runs in a container for development or tests. */
    public static final String DISPOSABLE = "nemcon.disposable";

    public static final Duration VERIFY_TIMEOUT = Duration.ofSeconds(5);
    public static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(30);

    public AdapterSettings {
        url = Adapters.direct(url);
        properties = Map.copyOf(properties);
        risks = RiskRegistry.of(risks);
    }

    /** Settings that belong to no client. */
    public AdapterSettings(
            ResourceName name,
            String url,
            @Nullable String user,
            @Nullable String password,
            Map<String, String> properties,
            Duration verifyTimeout,
            Duration answerTimeout,
            boolean onePhaseWitness,
            @Nullable Supplier<Credentials> login,
            @Nullable SideConnections sideConnections) {
        this(
                name,
                url,
                user,
                password,
                properties,
                verifyTimeout,
                answerTimeout,
                onePhaseWitness,
                login,
                sideConnections,
                new RiskRegistry(RiskPolicy.WARN, List.of(), false));
    }

    /** Settings whose side connections are opened with the URL and the login. */
    public AdapterSettings(
            ResourceName name,
            String url,
            @Nullable String user,
            @Nullable String password,
            Map<String, String> properties,
            Duration verifyTimeout,
            Duration answerTimeout,
            boolean onePhaseWitness,
            @Nullable Supplier<Credentials> login) {
        this(name, url, user, password, properties, verifyTimeout, answerTimeout, onePhaseWitness, login, null);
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

    /** See {@link #ONLY_RESOURCE}. The limits of transactions over several resources are then no cause for a warning. */
    public boolean isOnlyResource() {
        return "true".equals(properties.get(ONLY_RESOURCE));
    }

    /** See {@link #DISPOSABLE}. */
    public boolean isDisposable() {
        return "true".equals(properties.get(DISPOSABLE));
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

    /** Like {@link #credentials}, which needs HikariCP 6. */
    public Login currentLogin() {
        return login == null ? new Login(user, password) : Login.from(login);
    }

    /** The driver's properties with the present user and password; a new object each time. */
    public Properties driverProperties() {
        Properties all = new Properties();
        all.putAll(optionsOfDriver());
        Login now = currentLogin();
        if (now.user() != null) {
            all.setProperty("user", now.user());
        }
        if (now.password() != null) {
            all.setProperty("password", now.password());
        }
        return all;
    }

    /** Opens a side connection for decisions, recovery or checks: see {@link SideConnections#open}. */
    public Connection connect(long withinMs) throws SQLException {
        return connect(SideConnections.Purpose.RECOVERY, withinMs, Map.of());
    }

    /**
     * Opens a side connection: see {@link SideConnections#open}.
     *
     * @param options further properties of the driver, which apply only if the connection is opened with the URL
     */
    public Connection connect(SideConnections.Purpose purpose, long withinMs, Map<String, String> options)
            throws SQLException {
        if (sideConnections != null) {
            return sideConnections.open(purpose, withinMs);
        }
        Properties all = driverProperties();
        all.putAll(options);
        DatabaseAdapter adapter = Adapters.forUrl(url);
        return adapter == null
                ? Connecting.connect(url, all, withinMs)
                : adapter.openSideConnection(url, all, withinMs);
    }

    /** A copy with other timeouts. */
    public AdapterSettings withTimeouts(Duration verify, Duration answer) {
        return new AdapterSettings(
                name, url, user, password, properties, verify, answer, onePhaseWitness, login, sideConnections, risks);
    }

    /** A copy with another mode. */
    public AdapterSettings withMode(Mode mode) {
        return withProperty(Mode.PROPERTY, mode.label());
    }

    /** A copy with this property. */
    public AdapterSettings withProperty(String key, String value) {
        Map<String, String> all = new HashMap<>(properties);
        all.put(key, value);
        return copy(url, all, sideConnections, risks);
    }

    /** A copy for a database that is reached through these connections. Its URL only describes it. */
    public AdapterSettings reachedThrough(SideConnections connections, String driverUrl) {
        return copy(driverUrl, properties, connections, risks);
    }

    /** A copy that reports to these risks. */
    public AdapterSettings withRisks(Risks ofClient) {
        return copy(url, properties, sideConnections, ofClient);
    }

    private AdapterSettings copy(String at, Map<String, String> all, @Nullable SideConnections side, Risks to) {
        return new AdapterSettings(
                name, at, user, password, all, verifyTimeout, answerTimeout, onePhaseWitness, login, side, to);
    }

    /** Leaves out passwords and properties, which may hold secrets. */
    @Override
    public String toString() {
        return "AdapterSettings[" + name + ", " + JdbcPasswords.masked(url) + "]";
    }
}
