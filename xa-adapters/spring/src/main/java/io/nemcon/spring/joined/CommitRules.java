package io.nemcon.spring.joined;

import java.util.stream.Stream;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.interceptor.NoRollbackRuleAttribute;
import org.springframework.transaction.interceptor.RuleBasedTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionAttribute;

/** Tells whether a transactional method has declared, as with {@code noRollbackFor}, that an exception keeps its work. */
final class CommitRules {

    private CommitRules() {}

    /** Spring's default of committing after a checked exception is no declaration. */
    static boolean keepWork(TransactionDefinition method, Throwable thrown) {
        return method instanceof TransactionAttribute attribute
                && !attribute.rollbackOn(thrown)
                && (thrown instanceof RuntimeException || thrown instanceof Error || isNamedByRule(attribute, thrown))
                && mayComeFromTransactionalMethod(thrown);
    }

    /** Spring wraps the attribute, so its rules are visible only in its text, whose format is documented. */
    private static boolean isNamedByRule(TransactionAttribute attribute, Throwable thrown) {
        return Stream.of(attribute.toString().split(","))
                .filter(part -> part.startsWith(RuleBasedTransactionAttribute.PREFIX_COMMIT_RULE))
                .anyMatch(rule -> new NoRollbackRuleAttribute(rule.substring(1)).getDepth(thrown) >= 0);
    }

    /** A method's rules do not apply to what its controller throws after it has returned. */
    private static boolean mayComeFromTransactionalMethod(Throwable thrown) {
        StackTraceElement[] frames = thrown.getStackTrace();
        return frames.length == 0
                || Stream.of(frames)
                        .anyMatch(frame -> frame.getClassName().equals(TransactionAspectSupport.class.getName()));
    }
}
