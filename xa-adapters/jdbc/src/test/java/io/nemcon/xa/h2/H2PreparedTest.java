package io.nemcon.xa.h2;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.Mockito.mock;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.xa.spi.AdapterSettings;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** The rollback of a prepared branch over another connection than its own. */
class H2PreparedTest {

    private static final BranchId BRANCH = new BranchId(new Gtrid(new GroupId(1), 1, new SessionId(2), 3), 4, 0);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final H2XaDataSource source = new H2XaDataSource(new AdapterSettings(
            new ResourceName("orders"), "jdbc:h2:mem:prepared", "sa", "", Map.of(), TIMEOUT, TIMEOUT, false));
    private final H2Prepared prepared = new H2Prepared(source);
    private Connection owner;
    private Connection other;

    @BeforeEach
    void prepare() throws SQLException {
        owner = source.plainConnection();
        other = source.plainConnection();
        owner.setAutoCommit(false);
        try (Statement statement = owner.createStatement()) {
            statement.execute("create table item (id int)");
            statement.execute("insert into item values (1)");
            statement.execute("prepare commit " + H2Names.quoted(H2Names.of(BRANCH)));
        }
    }

    @AfterEach
    void close() throws SQLException {
        owner.rollback();
        owner.close();
        other.close();
    }

    /** Returns the other connection, where this happens between its first statement and its second. */
    private Connection afterTheFirstLook(Executable meanwhile) {
        int[] statements = {0};
        return mock(Connection.class, call -> {
            if (++statements[0] == 2) {
                meanwhile.execute();
            }
            return delegatesTo(other).answer(call);
        });
    }

    @Test
    void aBranchThatItsEndingSessionRollsBackFirstIsRolledBackWhateverH2Answers() throws SQLException {
        assertThat(prepared.rollBackIfListed(afterTheFirstLook(owner::rollback), BRANCH))
                .isTrue();
    }

    @Test
    void anErrorStandsIfTheBranchIsStillPrepared() throws SQLException {
        Connection failing = afterTheFirstLook(() -> {
            throw new SQLException("refused by the test");
        });

        assertThatThrownBy(() -> prepared.rollBackIfListed(failing, BRANCH)).hasMessage("refused by the test");
        assertThat(prepared.lists(BRANCH)).isTrue();
    }
}
