package io.nemcon.server.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class AppendWindowTest {

    private static final ByteString HALF_THE_WINDOW =
            ByteString.copyFrom(new byte[AppendWindow.UNANSWERED_BYTES_MAX / 2]);

    private final List<AppendCall> sent = new ArrayList<>();
    private final List<String> results = new ArrayList<>();
    private final AppendWindow window = new AppendWindow(sent::add);

    private void sendLarge(long... indexes) {
        for (long index : indexes) {
            AppendCall small = AppendCalls.of(
                    index, index, (answer, failure) -> results.add(index + (answer == null ? " failed" : " answered")));
            window.send(new AppendCall(
                    small.request().toBuilder().setData(HALF_THE_WINDOW).build(), small.callback(), small.deadline()));
        }
    }

    private void answer(int call, boolean success) {
        AppendEntriesResponse answer = AppendEntriesResponse.newBuilder()
                .setTerm(1)
                .setSuccess(success)
                .build();
        sent.get(call).callback().complete(answer, null);
    }

    private List<Long> sentIndexes() {
        return sent.stream().map(call -> call.request().getPrevLogIndex() + 1).toList();
    }

    @Test
    void smallRequestsAreSentAtOnceWithTheirOwnTimeout() {
        LongStream.rangeClosed(1, 256).forEach(index -> window.send(AppendCalls.of(index, index)));

        assertThat(sent).hasSize(256).extracting(AppendCall::deadline).containsOnly(Duration.ofSeconds(1));
    }

    @Test
    void largeRequestsWaitForAnswersInOrderAndGetTimeForTheBytesBeforeThem() {
        sendLarge(1, 2, 3, 4);
        assertThat(sent).extracting(AppendCall::deadline).containsExactly(Duration.ofSeconds(2), Duration.ofSeconds(3));

        answer(0, true);

        assertThat(sentIndexes()).containsExactly(1L, 2L, 3L);
        assertThat(results).containsExactly("1 answered");
    }

    @Test
    void requestsBehindARejectedOneFailWithoutBeingSent() {
        sendLarge(1, 2, 3, 4);

        answer(0, false);

        assertThat(sentIndexes()).containsExactly(1L, 2L);
        assertThat(results).containsExactly("1 answered", "3 failed", "4 failed");
    }

    @Test
    void aLateFailureOfTheFirstAttemptDoesNotEndTheSecond() {
        sendLarge(1, 2);
        sent.get(0).callback().complete(null, new RemotingException("no answer in time"));
        sendLarge(1, 2);

        sent.get(1).callback().complete(null, new RemotingException("no answer in time"));

        assertThat(sentIndexes()).containsExactly(1L, 2L, 1L, 2L);
        assertThat(results).containsExactly("1 failed", "2 failed");
    }
}
