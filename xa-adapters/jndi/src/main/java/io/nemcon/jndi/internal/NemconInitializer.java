package io.nemcon.jndi.internal;

import io.nemcon.client.Nemcon;
import io.nemcon.client.jta.internal.UnfinishedTransactions;
import io.nemcon.jndi.NemconListener;
import io.nemcon.jndi.NemconResources;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.FilterRegistration;
import jakarta.servlet.ServletContainerInitializer;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Adds the listener, and a filter that rolls back what a request leaves open. The container finds this class. */
public final class NemconInitializer implements ServletContainerInitializer {

    @Override
    public void onStartup(@Nullable Set<Class<?>> none, ServletContext context) {
        Nemcon nemcon = NemconResources.client();
        context.addListener(new NemconListener());
        FilterRegistration.Dynamic filter = context.addFilter(
                "nemcon", new Requests(new UnfinishedTransactions(nemcon.transactionManager(), nemcon.risks())));
        filter.setAsyncSupported(true);
        filter.addMappingForUrlPatterns(
                EnumSet.of(DispatcherType.REQUEST, DispatcherType.ASYNC, DispatcherType.ERROR), false, "/*");
    }

    private record Requests(UnfinishedTransactions unfinished) implements Filter {

        @Override
        public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
                throws IOException, ServletException {
            String servlet = request instanceof HttpServletRequest http
                    ? http.getHttpServletMapping().getServletName()
                    : null;
            unfinished.beforeCall(request);
            try {
                chain.doFilter(request, response);
            } finally {
                unfinished.afterCall(request, servlet == null ? "servlet" : servlet);
            }
        }
    }
}
