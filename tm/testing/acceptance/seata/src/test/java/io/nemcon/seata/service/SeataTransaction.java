package io.nemcon.seata.service;

import org.apache.seata.core.context.RootContext;
import org.apache.seata.spring.annotation.GlobalTransactional;
import org.springframework.boot.web.client.RestClientCustomizer;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;

/**
 * A transaction of Seata. Its starter reads the transaction's id from incoming requests, but leaves it to the
 * application to send it. No local transaction is open during the calls, so the first service holds no connection then.
 */
@Component
@Profile("seata")
class SeataTransaction implements GlobalTransaction, RestClientCustomizer {

    @Override
    @GlobalTransactional
    public void run(Runnable work) {
        work.run();
    }

    @Override
    public void customize(RestClient.Builder clients) {
        clients.requestInterceptor((request, body, next) -> {
            request.getHeaders().set(RootContext.KEY_XID, RootContext.getXID());
            return next.execute(request, body);
        });
    }
}
