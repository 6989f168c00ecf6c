package io.nemcon.servlet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.contains;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoMoreInteractions;
import static org.mockito.Mockito.when;

import io.nemcon.client.context.JoinRefusedException.Kind;
import io.nemcon.client.context.NumberedCall;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransactionFilterTest {

    private static final String CONTEXT = KnownTransactions.CONTEXT.toHeader();

    private final KnownTransactions propagation = new KnownTransactions();
    private final HttpServletResponse response = mock(HttpServletResponse.class);
    private final FilterChain work = (request, response) -> propagation.done.add("work");

    private static HttpServletRequest request(@Nullable String header) {
        HttpServletRequest request = mock(HttpServletRequest.class);
        when(request.getHeader(any())).thenReturn(header);
        when(request.getMethod()).thenReturn("POST");
        when(request.getRequestURI()).thenReturn("/take");
        return request;
    }

    /** What a container would run on another thread. */
    private final Queue<Runnable> afterwards = new ArrayDeque<>();

    private HttpServletRequest asyncRequest(@Nullable String header) {
        AsyncContext container = mock(AsyncContext.class);
        doAnswer(call -> afterwards.add(call.getArgument(0))).when(container).start(any());
        doAnswer(call -> propagation.done.add("completed")).when(container).complete();
        when(container.getResponse()).thenReturn(response);
        HttpServletRequest request = request(header);
        when(request.startAsync()).thenReturn(container);
        when(request.startAsync(any(), any())).thenReturn(container);
        return request;
    }

    @Test
    void workIsDoneInTheCallersTransactionAndNothingStaysBehind() throws Exception {
        TransactionFilter.required(propagation).doFilter(request(CONTEXT), response, work);
        assertThat(propagation.done).containsExactly("joined 3", "work", "left");
    }

    @Test
    void aNumberedRequestIsCheckedForARepeatButNotItsDispatches() throws Exception {
        NumberedCall numbered = new NumberedCall(KnownTransactions.CONTEXT, 17);
        for (DispatcherType dispatch : List.of(DispatcherType.REQUEST, DispatcherType.ASYNC)) {
            HttpServletRequest request = request(numbered.transactionHeader());
            when(request.getHeader(NumberedCall.HEADER)).thenReturn(numbered.numberHeader());
            when(request.getDispatcherType()).thenReturn(dispatch);
            TransactionFilter.required(propagation).doFilter(request, response, work);
        }
        assertThat(propagation.done)
                .containsExactly("checked 17 of POST /take", "joined 3", "work", "left", "joined 3", "work", "left");
    }

    @Test
    void withoutOneItIsRefusedWhereOneIsRequired() throws Exception {
        TransactionFilter.required(propagation).doFilter(request(null), response, work);
        assertThat(propagation.done).isEmpty();
        verify(response).sendError(eq(428), contains("nemcon-tx is missing"));
        verifyNoMoreInteractions(response);
    }

    @Test
    void withoutOneItGoesOnWhereNoneIsRequired() throws Exception {
        TransactionFilter.supported(propagation).doFilter(request(null), response, work);
        TransactionFilter.supported(propagation).doFilter(request(CONTEXT), response, work);
        assertThat(propagation.done).containsExactly("work", "joined 3", "work", "left");
    }

    @ParameterizedTest
    @CsvSource({"OVER, 409", "REFUSED, 503", "UNREACHABLE, 503"})
    void whatCanNotBeJoinedIsAnsweredSo(Kind kind, int status) throws Exception {
        propagation.refusal = kind;
        TransactionFilter.supported(propagation).doFilter(request(CONTEXT), response, work);
        verify(response).sendError(status, "not today");
        verifyNoMoreInteractions(response);
        assertThat(propagation.done).isEmpty();
    }

    @Test
    void whatCanNotBeReadIsABadRequest() throws Exception {
        TransactionFilter.supported(propagation).doFilter(request("junk"), response, work);
        verify(response).sendError(eq(400), contains("can't be read"));
        verifyNoMoreInteractions(response);
    }

    @Test
    void workThatThrowsMarksTheTransaction() {
        for (Exception thrown : List.of(new IOException("io"), new ServletException("s"), new RuntimeException("r"))) {
            propagation.done.clear();
            FilterChain fails = (request, response) -> {
                if (thrown instanceof IOException io) {
                    throw io;
                } else if (thrown instanceof ServletException servlet) {
                    throw servlet;
                }
                throw (RuntimeException) thrown;
            };
            assertThatThrownBy(
                            () -> TransactionFilter.required(propagation).doFilter(request(CONTEXT), response, fails))
                    .isSameAs(thrown);
            assertThat(propagation.done).containsExactly("joined 3", "marked", "left");
        }
    }

    private FilterChain goesOn(Runnable work) {
        return (request, response) -> {
            propagation.done.add("work");
            request.startAsync().start(work);
            propagation.done.add("returned");
        };
    }

    @Test
    void aServletCanNotLeaveTheTransactionByGoingOnAsynchronously() {
        FilterChain goesOn = goesOn(() -> propagation.done.add("more"));
        assertThatThrownBy(
                        () -> TransactionFilter.required(propagation).doFilter(asyncRequest(CONTEXT), response, goesOn))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("/take can't continue asynchronously")
                .hasMessageContaining("allowingAsync()");
        assertThat(propagation.done).containsExactly("joined 3", "work", "marked", "left");
    }

    @Test
    void withoutATransactionItGoesOnAsItLikes() throws Exception {
        FilterChain goesOn = goesOn(() -> propagation.done.add("more"));
        TransactionFilter.supported(propagation).doFilter(asyncRequest(null), response, goesOn);
        afterwards.remove().run();
        assertThat(propagation.done).containsExactly("work", "returned", "more");
    }

    @Test
    void whereItMayGoOnThatIsPartOfTheTransactionToo() throws Exception {
        TransactionFilter filter = TransactionFilter.required(propagation).allowingAsync();
        filter.doFilter(asyncRequest(CONTEXT), response, goesOn(() -> propagation.done.add("more")));
        afterwards.remove().run();
        assertThat(propagation.done)
                .containsExactly("joined 3", "work", "returned", "left", "joined 3", "more", "left");

        propagation.done.clear();
        filter.doFilter(asyncRequest(CONTEXT), response, goesOn(() -> {
            throw new IllegalStateException("no stock");
        }));
        assertThatThrownBy(() -> afterwards.remove().run()).hasMessage("no stock");
        assertThat(propagation.done).endsWith("joined 3", "marked", "left");
    }

    @Test
    void whatGoesOnWhenTheTransactionIsOverIsNotDone() throws Exception {
        TransactionFilter filter = TransactionFilter.required(propagation).allowingAsync();
        filter.doFilter(asyncRequest(CONTEXT), response, goesOn(() -> propagation.done.add("more")));
        propagation.refusal = Kind.OVER;
        afterwards.remove().run();
        assertThat(propagation.done).doesNotContain("more").endsWith("completed");
        verify(response).sendError(409, "not today");
        verifyNoMoreInteractions(response);
    }

    @Test
    void whatIsNotHttpIsRefused() {
        ServletRequest request = mock(ServletRequest.class);
        ServletResponse response = mock(ServletResponse.class);
        assertThatThrownBy(() -> TransactionFilter.required(propagation).doFilter(request, response, work))
                .isInstanceOf(ServletException.class);
    }
}
