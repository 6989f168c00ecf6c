package io.nemcon.spring.failure;

import org.springframework.beans.FatalBeanException;

/** Stops the start because the work of a bean would be lost, or never rolled back. */
public final class UnsafeBeanException extends FatalBeanException {

    private static final long serialVersionUID = 1L;

    private final String problem;
    private final String remedy;

    public UnsafeBeanException(String problem, String remedy) {
        super(problem + " " + remedy);
        this.problem = problem;
        this.remedy = remedy;
    }

    public String problem() {
        return problem;
    }

    public String remedy() {
        return remedy;
    }
}
