package io.nemcon.spring.boot.lock;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a method on a schedule, in a transaction that commits once for each due time, however many instances of the
 * application there are. The method returns nothing, and may take the due time as an {@link java.time.Instant}.
 *
 * <pre>
 * &#64;ScheduledOnce(name = "billing", cron = "0 0 6 * * *", zone = "Europe/Berlin")
 * public void bill(Instant due) { ... }
 * </pre>
 *
 * <p>The transaction also records the due time, in the table {@code scheduled_once}. The clock of that table's
 * database says when the job is due. If the method throws or its instance fails, the method is called again for the
 * same due time, so effects outside the transaction may happen more than once.
 *
 * <p>{@code @Transactional} is not needed, but can set the timeout and the isolation level.
 */
@Documented
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
public @interface ScheduledOnce {

    /** Identifies the job across instances and releases: 1 to 100 ASCII letters, digits, dots, hyphens or underscores. */
    String name();

    /**
     * The schedule, as for Spring's {@code @Scheduled}, or a placeholder for a property. With {@code -} this instance
     * does not run the job.
     */
    String cron();

    /** The time zone of the schedule. The default is UTC, because the instances' own zones might differ. */
    String zone() default "UTC";

    /**
     * How many due times may be pending, from 1 to 10,000. Pending ones run in order. If there are more, for example
     * after an outage, the oldest are skipped with a warning.
     */
    int catchUp() default 100;

    /** The name of the {@code DataSource} bean that has the table. The default is the only or primary one. */
    String dataSource() default "";
}
