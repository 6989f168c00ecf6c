package io.nemcon.spring.boot.services;

import org.springframework.beans.FatalBeanException;

/** A bean of the application would make transactions over several services lose work. */
final class ServiceSetUpException extends FatalBeanException {

    private static final long serialVersionUID = 1L;

    private final String problem;
    private final String remedy;

    ServiceSetUpException(String problem, String remedy) {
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
