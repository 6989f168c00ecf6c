package io.nemcon.torture.history;

import io.nemcon.core.id.Gtrid;
import io.nemcon.harness.LineFile;
import io.nemcon.harness.ObservedOutcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The file to which one incarnation of an app writes its history. Thread-safe.
 *
 * <p>When a method returns, the operating system has the line, so that it outlives the process, whatever signal ends
 * that. Lines are {@code invoke GTRID WHEN transfer}, {@code invoke GTRID WHEN lists LIST:ELEMENT:SEEN ...}, and
 * {@code ok}, {@code fail} or {@code unknown GTRID WHEN WORDS}, with times in milliseconds. Lines about locks are
 * {@code lock NAME TOKEN} with {@code granted ASKED QUEUED HEARD THREAD}, {@code stored NUMBER}, {@code relied WHEN} or
 * {@code released WHEN}, with times as in {@link Hold}.
 */
public final class HistoryFile implements AutoCloseable {

    static final String INVOKE = "invoke";
    static final String TRANSFER = "transfer";
    static final String LISTS = "lists";
    static final String LOCK = "lock";
    static final String GRANTED = "granted";
    static final String STORED = "stored";
    static final String RELIED = "relied";
    static final String RELEASED = "released";

    private static final int WORDS_MAX = 300;
    private static final Pattern NOT_PRINTABLE = Pattern.compile("[^ -~]+");

    private final LineFile file;

    private HistoryFile(LineFile file) {
        this.file = file;
    }

    /** Creates the file, which must not exist yet. */
    public static HistoryFile create(Path file) throws IOException {
        return new HistoryFile(LineFile.create(file));
    }

    /** Records a transaction whose end is requested right after this. */
    public void invoke(Invocation invocation, long nowMs) throws IOException {
        String what = invocation.transfer()
                ? TRANSFER
                : invocation.ops().stream().map(ListOp::text).collect(Collectors.joining(" ", LISTS + " ", ""));
        file.write(INVOKE + " " + invocation.gtrid() + " " + nowMs + " " + what + "\n");
    }

    /** Records an outcome. The app counts as told only when this has returned. */
    public void told(Gtrid gtrid, ObservedOutcome told, long nowMs, String message) throws IOException {
        String oneLine = message.length() > WORDS_MAX ? message.substring(0, WORDS_MAX) : message;
        file.write(word(told) + " " + gtrid + " " + nowMs + " "
                + NOT_PRINTABLE.matcher(oneLine).replaceAll(" ") + "\n");
    }

    /** Records a grant that the calling thread has got, before it does anything under the lock. */
    public void granted(String lock, long token, long askedNs, long queuedNs, long heardNs) throws IOException {
        file.write(LOCK + " " + lock + " " + token + " " + GRANTED + " " + askedNs + " " + queuedNs + " " + heardNs
                + " " + Thread.currentThread().getName() + "\n");
    }

    /** Records a number that a store with fencing has accepted. */
    public void stored(String lock, long token, long number) throws IOException {
        file.write(LOCK + " " + lock + " " + token + " " + STORED + " " + number + "\n");
    }

    /**
     * Records that a transaction that relied on the lock was reported committed. Its commit was called after this time.
     */
    public void relied(String lock, long token, long beforeNs) throws IOException {
        file.write(LOCK + " " + lock + " " + token + " " + RELIED + " " + beforeNs + "\n");
    }

    /** Records a release, and the last time at which the lock was certainly held. */
    public void released(String lock, long token, long surelyNs) throws IOException {
        file.write(LOCK + " " + lock + " " + token + " " + RELEASED + " " + surelyNs + "\n");
    }

    static String word(ObservedOutcome told) {
        return switch (told) {
            case COMMITTED -> "ok";
            case ROLLED_BACK -> "fail";
            case UNKNOWN -> "unknown";
        };
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
