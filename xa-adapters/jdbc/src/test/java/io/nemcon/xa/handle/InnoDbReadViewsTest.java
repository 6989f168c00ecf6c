package io.nemcon.xa.handle;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class InnoDbReadViewsTest {

    private static final String QUESTION = "SHOW ENGINE INNODB STATUS /* 7 */";
    private static final String OWN = "\n---TRANSACTION 12, ACTIVE 0 sec\n" + QUESTION;
    private static final String OTHER = "\n---TRANSACTION 11, ACTIVE 3 sec";
    private static final String VIEW = "\nTrx read view will not see trx with id >= 10, sees < 10";
    private static final String END = "\n--------\nFILE I/O\n--------\n";

    @Test
    void onlyTheReadViewOfTheAskingTransactionCounts() {
        assertThat(InnoDbReadViews.showsNone(OTHER + VIEW + OWN + OTHER + VIEW + END, QUESTION))
                .isTrue();
        assertThat(InnoDbReadViews.showsNone(OTHER + OWN + VIEW + END, QUESTION))
                .isFalse();
    }

    @Test
    void aReportThatIsCutOffProvesNothing() {
        assertThat(InnoDbReadViews.showsNone(OTHER + END, QUESTION)).isFalse();
        assertThat(InnoDbReadViews.showsNone(OTHER + OWN, QUESTION)).isFalse();
    }
}
