package io.nemcon.services.dubbo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import io.nemcon.client.Nemcon;
import io.nemcon.client.context.Propagation;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.services.CalledServices;
import io.nemcon.services.JoinedCalls;
import io.nemcon.services.testkit.OneLedger;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.dubbo.common.URL;
import org.apache.dubbo.common.stream.StreamObserver;
import org.apache.dubbo.metadata.MetadataService;
import org.apache.dubbo.rpc.AppResponse;
import org.apache.dubbo.rpc.AsyncRpcResult;
import org.apache.dubbo.rpc.Invocation;
import org.apache.dubbo.rpc.Invoker;
import org.apache.dubbo.rpc.Result;
import org.apache.dubbo.rpc.RpcContext;
import org.apache.dubbo.rpc.RpcException;
import org.apache.dubbo.rpc.RpcInvocation;
import org.apache.dubbo.rpc.listener.ListenerInvokerWrapper;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DubboFiltersTest extends OneLedger {

    static {
        // Else Dubbo pings the machine's network interfaces, to find its address for its logs.
        System.setProperty("dubbo.network.interface.ignored", ".*");
    }

    private interface Stock {}

    private final RpcInvocation call = new RpcInvocation();
    private final PropagatingDubboFilter propagating = new PropagatingDubboFilter();
    private final JoiningDubboFilter joining = new JoiningDubboFilter();
    private String parameters = "";
    private Class<?> service = Stock.class;

    @BeforeEach
    void register() {
        call.setMethodName("take");
        propagating.setNemconCalledServices(CalledServices.named(NEMCON, Stock.class.getName()));
        joining.setNemconJoinedCalls(JoinedCalls.required(NEMCON));
    }

    private Invoker<?> next(Function<Invocation, Result> work) {
        Invoker<?> next = mock(Invoker.class);
        when(next.getInterface()).thenAnswer(asked -> service);
        when(next.getUrl()).thenAnswer(asked -> URL.valueOf("dubbo://127.0.0.1:20880/stock?" + parameters));
        when(next.invoke(any())).thenAnswer(asked -> work.apply(asked.getArgument(0)));
        return next;
    }

    private static Result done(Invocation call) {
        return AsyncRpcResult.newDefaultAsyncResult("taken", call);
    }

    private static Result thrown(Invocation call) {
        return AsyncRpcResult.newDefaultAsyncResult(new IllegalArgumentException("no item"), call);
    }

    @Test
    void theTransactionIsSentOnceAndJoined() throws Exception {
        Object[] retries = new Object[1];
        propagating.invoke(
                next(sent -> {
                    retries[0] = RpcContext.getClientAttachment().getObjectAttachment("retries");
                    return done(sent);
                }),
                call);
        assertThat(call.getAttachment("nemcon-tx")).contains(transactionId);
        assertThat(retries).containsExactly(0);

        Result answer = joining.invoke(next(DubboFiltersTest::done), call);
        assertThat(answer.getValue()).isEqualTo("taken");
        assertThat(rollsBack()).isFalse();
    }

    @Test
    void anUndeclaredCheckedExceptionRollsBack() throws Exception {
        Exception failure = new Exception("42");
        propagating.invoke(next(DubboFiltersTest::done), call);
        @SuppressWarnings("unchecked")
        Invoker<Stock> stock = (Invoker<Stock>) next(DubboFiltersTest::done);
        // A mock is a proxy of the JDK, which would wrap the exception in an unchecked one.
        Invoker<Stock> throwing = new ListenerInvokerWrapper<>(stock, List.of()) {
            @Override
            public Result invoke(Invocation invocation) {
                return throwUndeclared(failure);
            }
        };
        assertThatThrownBy(() -> joining.invoke(throwing, call)).isSameAs(failure);
        assertThat(rollsBack()).isTrue();
    }

    @Test
    void aRepeatedCallIsRefused() throws Exception {
        propagating.invoke(next(DubboFiltersTest::done), call);
        assertThat(joining.invoke(next(DubboFiltersTest::done), call).getValue())
                .isEqualTo("taken");
        assertThat(joining.invoke(next(DubboFiltersTest::done), call).getException())
                .hasMessageContaining("take was sent twice");
        assertThat(rollsBack()).isTrue();
    }

    @Test
    void aBroadcastIsServedByEveryInstance() throws Exception {
        parameters = "cluster=broadcast";
        propagating.invoke(next(DubboFiltersTest::done), call);
        for (int instance = 0; instance < 2; instance++) {
            assertThat(joining.invoke(next(DubboFiltersTest::done), call).getValue())
                    .isEqualTo("taken");
        }
        assertThat(rollsBack()).isFalse();
    }

    @Test
    void aServiceTellsABroadcastFromACallThatLacksItsNumber() {
        Propagation ofService = mock(Propagation.class, delegatesTo(NEMCON.propagation()));
        Nemcon nemcon = mock(Nemcon.class);
        when(nemcon.propagation()).thenReturn(ofService);
        joining.setNemconJoinedCalls(JoinedCalls.required(nemcon));

        call.setAttachment(
                TransactionContext.HEADER, NEMCON.propagation().require().toHeader());
        joining.invoke(next(DubboFiltersTest::done), call);
        verify(ofService, never()).joinBroadcast(any());

        parameters = "cluster=broadcast";
        propagating.invoke(next(DubboFiltersTest::done), call);
        joining.invoke(next(DubboFiltersTest::done), call);
        verify(ofService).joinBroadcast(any());
    }

    private record Answers(List<String> heard) implements StreamObserver<String> {
        @Override
        public void onNext(String answer) {
            heard.add(answer);
        }

        @Override
        public void onError(Throwable failure) {
            heard.add("failed");
        }

        @Override
        public void onCompleted() {
            heard.add("completed");
        }
    }

    @Test
    void aStreamOfRequestsIsRefusedByCallerAndService() {
        call.setArguments(new Object[] {new Answers(new ArrayList<>())});
        assertThatThrownBy(() -> propagating.invoke(next(DubboFiltersTest::done), call))
                .isInstanceOf(RpcException.class)
                .hasMessageContaining("take takes a stream of requests");

        call.setAttachment("nemcon-tx", NEMCON.propagation().require().toHeader());
        assertThat(joining.invoke(next(DubboFiltersTest::done), call).getException())
                .hasMessageContaining("take takes a stream of requests");
    }

    /** Returns the observer that Dubbo gives the answers to. The call itself returns before there is any. */
    @SuppressWarnings("unchecked")
    private StreamObserver<String> callWithStreamOfAnswers(List<String> heard) {
        call.setArguments(new Object[] {"42", new Answers(heard)});
        propagating.invoke(next(DubboFiltersTest::done), call);
        return (StreamObserver<String>) call.getArguments()[1];
    }

    @Test
    void aStreamOfAnswersThatHasNotBegunAtTheCommitRollsBack() throws Exception {
        callWithStreamOfAnswers(new ArrayList<>());
        assertThat(rollsBack()).isTrue();
    }

    @Test
    void aStreamOfAnswersThatFailsRollsBack() throws Exception {
        StreamObserver<String> answers = callWithStreamOfAnswers(new ArrayList<>());
        answers.onNext("first");
        answers.onError(new RpcException("reset"));
        assertThat(rollsBack()).isTrue();
    }

    @Test
    void aStreamOfAnswersThatIsCompleteCommits() throws Exception {
        List<String> heard = new ArrayList<>();
        StreamObserver<String> answers = callWithStreamOfAnswers(heard);
        answers.onNext("first");
        answers.onCompleted();
        assertThat(heard).containsExactly("first", "completed");
        assertThat(rollsBack()).isFalse();
    }

    @Test
    void anExceptionRollsBack() throws Exception {
        propagating.invoke(next(DubboFiltersTest::done), call);
        assertThat(joining.invoke(next(DubboFiltersTest::thrown), call).hasException())
                .isTrue();
        assertThat(rollsBack()).isTrue();
    }

    @Test
    void aCallWithoutAnAnswerRollsBack() throws Exception {
        assertThatThrownBy(() -> propagating.invoke(
                        next(sent -> {
                            throw new RpcException(RpcException.TIMEOUT_EXCEPTION, "no answer");
                        }),
                        call))
                .hasMessage("no answer");
        assertThat(rollsBack()).isTrue();
    }

    @Test
    void whatGoesOnAfterItHasReturnedIsRefused() throws Exception {
        propagating.invoke(next(DubboFiltersTest::done), call);
        CompletableFuture<AppResponse> later = new CompletableFuture<>();
        Result answer = joining.invoke(next(sent -> new AsyncRpcResult(later, sent)), call);
        assertThat(answer.getException()).hasMessageContaining("take continues asynchronously after it has returned");
        assertThat(rollsBack()).isTrue();
    }

    @Test
    void whatNobodyCanWaitForIsNotSent() {
        for (String wrong : new String[] {"return=false", "cluster=forking", "cluster=failback", "cluster=failsafe"}) {
            parameters = wrong;
            assertThatThrownBy(() -> propagating.invoke(next(DubboFiltersTest::done), call))
                    .isInstanceOf(RpcException.class)
                    .hasMessageContaining(wrong);
        }
    }

    @Test
    void aServiceThatDoesNotJoinRefuses() {
        joining.setNemconJoinedCalls(null);
        assertThat(joining.invoke(next(DubboFiltersTest::done), call).getValue())
                .isEqualTo("taken");
        call.setAttachment("nemcon-tx", "01-...");
        assertThat(joining.invoke(next(DubboFiltersTest::done), call).getException())
                .hasMessageContaining("which this service does not join");
    }

    /** Callers find the services by these, so without them nobody could send a transaction. */
    @Test
    void dubbosOwnServicesNeedNoTransaction() {
        assertThat(joining.invoke(next(DubboFiltersTest::done), call).getException())
                .hasMessageContaining("nemcon-tx is missing");
        service = MetadataService.class;
        assertThat(joining.invoke(next(DubboFiltersTest::done), call).getValue())
                .isEqualTo("taken");
    }

    @Test
    void aCallThatHasNoAnswerAtTheCommitRollsBack() throws Exception {
        propagating.invoke(next(sent -> new AsyncRpcResult(new CompletableFuture<>(), sent)), call);
        assertThat(rollsBack()).isTrue();
    }
}
