package io.nemcon.spring.boot.risk;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.web.method.HandlerMethod;

/** Makes each web request one piece of work for {@link PartialCommits}, and tells how its handler has ended. */
public record FailedRequests(PartialCommits commits) implements Filter {
    private static final String HANDLER = "org.springframework.web.servlet.HandlerMapping.bestMatchingHandler";

    /**
     * Where the error attributes of Spring Boot 3 and 4 leave an exception before it is handled, and Spring MVC does
     * afterwards.
     */
    private static final List<String> HANDLED_EXCEPTION = List.of(
            "org.springframework.boot.web.servlet.error.DefaultErrorAttributes.ERROR",
            "org.springframework.boot.webmvc.error.DefaultErrorAttributes.ERROR",
            "org.springframework.web.servlet.DispatcherServlet.EXCEPTION");

    /** What Spring, Tomcat and Jetty throw when a response cannot be sent, because the client has left. */
    private static final Set<String> DISCONNECTED = Set.of(
            "org.springframework.web.context.request.async.AsyncRequestNotUsableException",
            "org.apache.catalina.connector.ClientAbortException",
            "org.eclipse.jetty.io.EofException");

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        Object owner = new Object();
        commits.beforeCall(owner, () -> handledException(request) != null);
        Throwable thrown = null;
        try {
            chain.doFilter(request, response);
            thrown = handledException(request);
        } catch (IOException | ServletException | RuntimeException | Error failed) {
            thrown = failed instanceof ServletException && failed.getCause() != null ? failed.getCause() : failed;
            throw failed;
        } finally {
            commits.afterCall(owner, handlerOf(request), endingOf(thrown, response));
        }
    }

    private static Ending endingOf(@Nullable Throwable thrown, ServletResponse response) {
        Ending ending =
                new Ending(thrown, response instanceof HttpServletResponse http ? http.getStatus() : 0, false, false);
        return ending.causes().stream()
                        .anyMatch(
                                cause -> DISCONNECTED.contains(cause.getClass().getName()))
                ? Ending.NORMAL
                : ending;
    }

    private static @Nullable String handlerOf(ServletRequest request) {
        return request.getAttribute(HANDLER) instanceof HandlerMethod handler
                ? handler.getBeanType().getName() + "." + handler.getMethod().getName()
                : null;
    }

    private static @Nullable Throwable handledException(ServletRequest request) {
        for (String name : HANDLED_EXCEPTION) {
            if (request.getAttribute(name) instanceof Throwable thrown) {
                return thrown;
            }
        }
        return null;
    }
}
