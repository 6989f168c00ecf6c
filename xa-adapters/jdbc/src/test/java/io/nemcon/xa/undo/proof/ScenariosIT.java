package io.nemcon.xa.undo.proof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.branch.BranchEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.protocol.Vote;
import io.nemcon.core.recovery.Listed;
import java.sql.SQLException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Troubles of an undo log, on each database: it may refuse, but never takes back half of something. */
class ScenariosIT {

    private GuardedShop shop;

    static Stream<TestServer> engines() {
        return Stream.of(new PostgresEngine(), new MariaDbEngine(), new H2Engine());
    }

    private Application open(TestServer engine) {
        shop = new GuardedShop(
                engine,
                "troubled",
                "create table account (id int primary key, balance int not null)",
                "insert into account values (1, 100), (2, 50), (3, 7)");
        return shop.application();
    }

    @AfterEach
    void close() {
        shop.close();
    }

    /** H2 lets nobody near its images, and has no other way to refuse one. */
    static Stream<TestServer> enginesWhoseImagesMayBeRefused() {
        return engines().filter(engine -> !(engine instanceof H2Engine));
    }

    @ParameterizedTest
    @MethodSource("enginesWhoseImagesMayBeRefused")
    void whereNoImageCanBeWrittenNothingIsDone(TestServer engine) throws Exception {
        // as if the disk of the undo log were full
        Application application = open(engine);
        Contents before = shop.contents();
        shop.execute("alter table " + engine.images() + " add constraint is_full check (new_balance < 60)");

        application.begin();
        assertThatThrownBy(() -> application.more("update account set balance = balance + 1"))
                .isInstanceOf(SQLException.class);
        application.abandon();

        assertThat(shop.contents().unlike(before)).isEmpty();
    }

    /** MariaDB would have to count images at each vote. */
    static Stream<TestServer> enginesThatCountImages() {
        return engines().filter(engine -> !(engine instanceof MariaDbEngine));
    }

    @ParameterizedTest
    @MethodSource("enginesThatCountImages")
    void anUndoLogThatLostImagesTakesNothingBack(TestServer engine) throws Exception {
        Application application = open(engine);
        application.run("update account set balance = balance + 1");
        application.voteYes();
        Contents left = shop.contents();
        shop.execute("delete from " + engine.images() + " where old_id = 2");

        BranchEnd end = application.rollback();

        assertThat(end.ended()).as(end.why()).isEqualTo(Ended.UNSETTLED);
        assertThat(shop.contents().unlike(left)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("engines")
    void anUndoStopsAtARowThatWasChangedPastItsGuard(TestServer engine) throws Exception {
        // somebody took the triggers away, wrote, and put them back
        Application application = open(engine);
        Contents before = shop.contents();
        application.run("update account set balance = balance + 1 where id < 3");
        application.voteYes();
        engine.writePastTriggers("troubled", "account", "update account set balance = 0 where id = 2");
        Contents left = shop.contents();

        BranchEnd end = application.rollback();

        assertThat(end.ended()).as(end.why()).isEqualTo(Ended.UNSETTLED);
        assertThat(end.why())
                .containsIgnoringCase("account")
                .containsIgnoringCase("id=2")
                .contains("51", "0");
        assertThat(application.agent().rollback(application.listed())).containsIgnoringCase("id=2");
        assertThat(shop.contents().unlike(left)).as("nothing is taken back").isEmpty();

        engine.writePastTriggers("troubled", "account", "update account set balance = 51 where id = 2");
        assertThat(application.agent().rollback(application.listed())).isEmpty();
        assertThat(shop.contents().unlike(before)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("engines")
    void aVoteAfterItsUndoIsRefused(TestServer engine) throws Exception {
        Application application = open(engine);
        Contents before = shop.contents();
        application.run("update account set balance = balance + 1");

        assertThat(application.agent().rollback(new Listed(application.id(), "" + application.id(), 0)))
                .isEmpty();
        PrepareAnswer answer = application.vote();
        application.branch().release();

        assertThat(answer.vote()).as(answer.why()).isEqualTo(Vote.NO);
        assertThat(shop.contents().unlike(before)).isEmpty();
        assertThat(application.agent().prepared()).isEmpty();
    }
}
