package io.nemcon.spring.boot;

import org.springframework.beans.FatalBeanException;

/** A bean of the application can't take part in transactions, and its work would be lost or never rolled back. */
final class NotEnlistedException extends FatalBeanException {

    private static final long serialVersionUID = 1L;

    private final String problem;
    private final String remedy;

    NotEnlistedException(String problem, String remedy) {
        super(problem + " " + remedy);
        this.problem = problem;
        this.remedy = remedy;
    }

    String problem() {
        return problem;
    }

    String remedy() {
        return remedy;
    }
}
