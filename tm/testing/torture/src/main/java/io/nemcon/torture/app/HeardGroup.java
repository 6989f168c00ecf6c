package io.nemcon.torture.app;

import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.LockAnswer;
import io.nemcon.core.protocol.LockQuery;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Result;
import io.nemcon.node.ForwardingGroupChannel;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.GroupNews;
import io.nemcon.node.LockNews;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;

/**
 * An app's channel to its group that passes everything about locks to {@link Claims}, before the app itself gets it.
 * Thread-safe.
 */
final class HeardGroup extends ForwardingGroupChannel {

    private final Claims claims;

    HeardGroup(GroupChannel group, Claims claims) {
        super(group);
        this.claims = claims;
    }

    @Override
    public CompletableFuture<Result> propose(Command command) {
        if (!(command instanceof Command.FromSession request)) {
            return super.propose(command);
        }
        claims.sent(request);
        return super.propose(command).whenComplete((result, failure) -> {
            if (failure == null) {
                claims.answered(request, result);
            }
        });
    }

    @Override
    public CompletableFuture<Answer> query(Query query) {
        CompletableFuture<Answer> answer = super.query(query);
        return !(query instanceof LockQuery.Claims asked)
                ? answer
                : answer.whenComplete((found, failure) -> {
                    if (found instanceof LockAnswer.Claims stand) {
                        stand.claims().stream()
                                .filter(claim -> claim.token() != 0)
                                .forEach(claim -> claims.granted(asked.session(), claim.claim(), claim.token()));
                    }
                });
    }

    @Override
    public void onNews(GroupNews listener) {
        super.onNews((GroupNews) Proxy.newProxyInstance(
                GroupNews.class.getClassLoader(), new Class<?>[] {GroupNews.class}, (proxy, method, arguments) -> {
                    if (arguments != null
                            && arguments[0] instanceof LockNews told
                            && told.kind() == LockNews.Kind.GRANTED) {
                        claims.granted(told.session(), told.claim(), told.token());
                    }
                    return method.invoke(listener, arguments);
                }));
    }
}
