package io.nemcon.webcode;

import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.http.ResponseEntity;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/** A service whose controller runs the steps that a test has given it, and answers exceptions with a code in the body. */
@EnableAutoConfiguration
@Import({WebService.Controller.class, WebService.Methods.class})
class WebService {

    /** Copies all headers of the incoming request to each call, after Nemcon's own interceptor. */
    @Bean
    RestClient copyingClient(RestClient.Builder builder) {
        return builder.requestInterceptor((request, body, execution) -> {
                    if (RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes attributes) {
                        HttpServletRequest incoming = attributes.getRequest();
                        Collections.list(incoming.getHeaderNames()).stream()
                                .filter(name -> !name.matches("(?i)host|content-length|connection|transfer-encoding"))
                                .forEach(name -> request.getHeaders().set(name, incoming.getHeader(name)));
                    }
                    return execution.execute(request, body);
                })
                .build();
    }

    static class Methods {

        @Transactional
        public Object required(Callable<?> work) throws Exception {
            return work.call();
        }

        @Transactional(noRollbackFor = {IllegalStateException.class, IOException.class})
        public Object tolerant(Callable<?> work) throws Exception {
            return work.call();
        }

        @Transactional(isolation = Isolation.SERIALIZABLE)
        public Object serializable(Callable<?> work) throws Exception {
            return work.call();
        }

        @Transactional(propagation = Propagation.NOT_SUPPORTED)
        public Object notSupported(Callable<?> work) throws Exception {
            return work.call();
        }
    }

    @RestController
    static class Controller {

        final Map<String, Callable<?>> steps = new ConcurrentHashMap<>();

        @PostMapping("/{step}")
        String serve(@PathVariable("step") String step) throws Exception {
            return String.valueOf(steps.get(step).call());
        }

        @ExceptionHandler
        String any(Exception failure) {
            return "code 500: " + NestedExceptionUtils.getMostSpecificCause(failure);
        }

        @ExceptionHandler
        ResponseEntity<String> invalid(IllegalArgumentException failure) {
            return ResponseEntity.badRequest().body(failure.getMessage());
        }
    }
}
