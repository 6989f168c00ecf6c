package io.nemcon.spring.boot.locking;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.scheduling.support.CronExpression;

class DueTimesTest {

    @ParameterizedTest
    @CsvSource({
        "nothing is pending, 0 0 * * * *, UTC, 3, 2024-05-01T10:00:00Z, 2024-05-01T10:59:59Z, 2024-05-01T11:00:00Z",
        "due just now, 0 0 * * * *, UTC, 3, 2024-05-01T10:00:00Z, 2024-05-01T11:00:00Z, 2024-05-01T11:00:00Z",
        "at the limit, 0 0 * * * *, UTC, 3, 2024-05-01T10:00:00Z, 2024-05-01T13:30:00Z, 2024-05-01T11:00:00Z",
        "over the limit, 0 0 * * * *, UTC, 3, 2024-05-01T10:00:00Z, 2024-05-01T14:00:00Z, 2024-05-01T12:00:00Z",
        "only the newest, 0 0 * * * *, UTC, 1, 2024-05-01T10:00:00Z, 2024-05-01T14:10:00Z, 2024-05-01T14:00:00Z",
        "decades missed, * * * * * *, UTC, 10, 1970-01-01T00:00:00Z, 2024-05-01T14:00:09.5Z, 2024-05-01T14:00:00Z",
        "clock gone back, 0 0 * * * *, UTC, 3, 2024-05-01T10:00:00Z, 2024-04-01T00:00:00Z, 2024-05-01T11:00:00Z",
        "summer time, 0 0 6 * * *, Europe/Berlin, 3, 2024-03-30T05:00:00Z, 2024-03-31T12:00:00Z, 2024-03-31T04:00:00Z",
        "missing hour, 0 30 2 * * *, Europe/Berlin, 3, 2024-03-30T01:30:00Z, 2024-03-31T12:00:00Z, 2024-04-01T00:30:00Z",
        "repeated hour, 0 30 2 * * *, Europe/Berlin, 3, 2024-10-27T00:30:00Z, 2024-10-27T12:00:00Z, 2024-10-27T01:30:00Z"
    })
    void theNextDueTimeIsTheOldestPendingOneWithinTheLimit(
            String situation, String cron, ZoneId zone, int catchUp, Instant last, Instant now, Instant expected) {
        DueTimes dueTimes = new DueTimes(CronExpression.parse(cron), zone, catchUp);

        assertThat(dueTimes.next(last, now)).as(situation).isEqualTo(expected);
    }
}
