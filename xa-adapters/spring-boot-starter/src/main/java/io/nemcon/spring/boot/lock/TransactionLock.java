package io.nemcon.spring.boot.lock;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Takes distributed locks for the transaction of a {@code @Transactional} method, before the method's first statement.
 * They are held until the transaction has ended in every database. If one is lost before that, the commit fails.
 *
 * <pre>
 * &#64;Transactional
 * &#64;TransactionLock(value = "'account:' + #id", waitTime = "5s")
 * public void withdraw(long id, long amount) { ... }
 * </pre>
 *
 * <p>If the locks are not granted, the method is not called, and the caller gets a
 * {@link org.springframework.dao.CannotAcquireLockException}. Like {@code @Transactional}, the annotation has no effect
 * on a call that a bean makes to itself.
 */
@Documented
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
public @interface TransactionLock {

    /**
     * The names of the locks, as expressions in the Spring Expression Language. The method's arguments are available by
     * name, or as {@code #p0}, {@code #p1} and so on. An expression may also yield a collection or an array of names.
     * All locks are taken together or not at all.
     */
    String[] value();

    /**
     * How long to wait for the locks, such as {@code 5s} or a placeholder for a property. With {@code 0} they are taken
     * only if they are free. By default the method waits until its transaction times out.
     */
    String waitTime() default "";
}
