package io.nemcon.admin.group;

import io.nemcon.client.internal.IncidentAdvice;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.ForeignText;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Query;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads a transaction's id from what an operator pastes: the id itself, a branch's id, or the name of a branch in
 * PostgreSQL.
 */
public final class TxId {

    /** The console's name for a transaction: its session and its sequence number. */
    private static final Pattern SHORT_NAME =
            Pattern.compile("s([1-9]\\d{0,17})(?:-| ?#)([1-9]\\d{0,17})", Pattern.CASE_INSENSITIVE);

    /** Restores of the group through which a short name is looked for. */
    private static final int INCARNATIONS_MAX = 16;

    private TxId() {}

    /**
     * Like {@link #parse}, but also takes a short name such as {@code s28672-45}. That lacks the group's incarnation, so it
     * is refused if several unfinished transactions have it.
     */
    public static Gtrid find(GroupClient client, String pasted) throws AskFailedException, InterruptedException {
        Matcher name = SHORT_NAME.matcher(pasted.strip());
        if (!name.matches()) {
            return parse(pasted);
        }
        SessionId session = new SessionId(Long.parseLong(name.group(1)));
        long sequence = Long.parseLong(name.group(2));
        Answer.Status group = client.query(new Query.Status(), Answer.Status.class);
        List<Answer.TransactionInfo> candidates = new ArrayList<>();
        for (int back = 0; back < INCARNATIONS_MAX && back <= group.incarnation(); back++) {
            Gtrid gtrid = new Gtrid(group.group(), group.incarnation() - back, session, sequence);
            candidates.add(client.query(new Query.Transaction(gtrid), Answer.TransactionDetail.class)
                    .info());
        }
        List<Gtrid> unfinished = candidates.stream()
                .filter(one -> one.place() != 0)
                .map(Answer.TransactionInfo::gtrid)
                .toList();
        if (unfinished.size() > 1) {
            throw new IllegalArgumentException("'" + name.group()
                    + "' is ambiguous, because the group was restored: use one of the ids " + unfinished);
        }
        return unfinished.isEmpty()
                ? candidates.stream()
                        .filter(one -> !one.owner().isEmpty())
                        .findFirst()
                        .orElse(candidates.get(0))
                        .gtrid()
                : unfinished.get(0);
    }

    /** @throws IllegalArgumentException if a transaction is in both lists */
    public static Map<Gtrid, Decision> decisions(GroupClient client, List<String> commit, List<String> rollback)
            throws AskFailedException, InterruptedException {
        Map<Gtrid, Decision> decisions = new LinkedHashMap<>();
        for (String pasted : commit) {
            decisions.put(find(client, pasted), Decision.COMMIT);
        }
        for (String pasted : rollback) {
            if (decisions.put(find(client, pasted), Decision.ABORT) == Decision.COMMIT) {
                throw new IllegalArgumentException(
                        "tx " + ForeignText.shown(pasted) + " can't both commit and roll back");
            }
        }
        return decisions;
    }

    /** Returns null unless the text is the id of a branch, or its name in PostgreSQL. */
    static @Nullable BranchId branchIn(String pasted) {
        return BranchId.parse(pasted.substring(pasted.indexOf(':') + 1).strip());
    }

    /** @throws IllegalArgumentException if there is no transaction's id in it */
    public static Gtrid parse(String pasted) {
        Gtrid gtrid = IncidentAdvice.parseTx(pasted);
        if (gtrid == null) {
            throw new IllegalArgumentException("'" + ForeignText.shown(pasted)
                    + "' is not a transaction id: use the 56 hexadecimal digits from 'nemcon tx list',"
                    + " a short name such as s28672-45, or a branch id");
        }
        return gtrid;
    }
}
