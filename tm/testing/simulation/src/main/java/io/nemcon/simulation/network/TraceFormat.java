package io.nemcon.simulation.network;

import io.nemcon.core.calls.CallCodec;
import io.nemcon.core.deadlock.WaitCodec;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.AnswerCodec;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.JoinedVote;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.QueryCodec;
import io.nemcon.core.protocol.ResultCodec;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.Reply;
import java.util.List;
import java.util.stream.Collectors;

/** Formats messages of the ledger's service for a line of a trace. */
public final class TraceFormat {

    private TraceFormat() {}

    /** Formats session and sequence only, since a simulation has one group. */
    public static String of(Gtrid gtrid) {
        return gtrid.session() + "." + gtrid.sequence();
    }

    public static String of(List<Gtrid> gtrids) {
        return gtrids.stream().map(TraceFormat::of).collect(Collectors.joining(" "));
    }

    public static String of(Command command) {
        if (command instanceof Command.FromSession from) {
            return from.header().session() + " " + of(from.body());
        } else if (command instanceof Command.OpenSession open) {
            return "OpenSession " + open.name();
        } else if (command instanceof Command.EndSession end) {
            return "EndSession " + end.session() + " " + end.reason();
        }
        return command.toString();
    }

    private static String of(SessionCommand body) {
        if (body instanceof SessionCommand.Decide decide) {
            return "DECIDE " + decide.decision() + " " + of(decide.gtrid())
                    + decide.branches().stream()
                            .map(branch -> " " + branch.resource() + "/" + branch.number())
                            .collect(Collectors.joining())
                    + (decide.joins().isEmpty() ? "" : " joined by " + decide.joins());
        } else if (body instanceof SessionCommand.Join join) {
            return "JOIN " + of(join.gtrid());
        } else if (body instanceof SessionCommand.Finished finished) {
            return "FINISHED"
                    + finished.branches().stream()
                            .map(one -> " " + of(one.branch().gtrid()) + "/"
                                    + one.branch().number())
                            .collect(Collectors.joining());
        }
        return body.toString();
    }

    static String ofMethod(int service, int method) {
        return service == LedgerProtocol.SERVICE ? ofMethod(method) : "method " + method + " of service " + service;
    }

    static String ofRequest(int service, int method, byte[] payload) {
        return service == LedgerProtocol.SERVICE ? ofRequest(method, payload) : ofMethod(service, method);
    }

    static String ofReply(int service, int method, byte[] reply) {
        return service == LedgerProtocol.SERVICE
                ? ofReply(method, Reply.fromBytes(reply).body())
                : ofMethod(service, method) + " done";
    }

    private static String ofMethod(int method) {
        return switch (method) {
            case LedgerProtocol.PROPOSE -> "PROPOSE";
            case LedgerProtocol.QUERY -> "QUERY";
            case LedgerProtocol.HEARTBEAT -> "HEARTBEAT";
            case LedgerProtocol.INQUIRE -> "INQUIRE";
            case LedgerProtocol.COMMIT_JOINED -> "COMMIT JOINED";
            case LedgerProtocol.CALLS -> "CALLS";
            case LedgerProtocol.VOTE -> "VOTE";
            case LedgerProtocol.AWAIT_PHASE_TWO -> "AWAIT PHASE TWO";
            case LedgerProtocol.ACKNOWLEDGE -> "ACKNOWLEDGE";
            case LedgerProtocol.REQUEST_VOTES -> "REQUEST VOTES";
            case LedgerProtocol.REPORT_WAITS -> "WAITS";
            case LedgerProtocol.WATCH -> "WATCH";
            case LedgerProtocol.UNWATCH -> "UNWATCH";
            default -> "method " + method;
        };
    }

    private static String ofRequest(int method, byte[] payload) {
        return switch (method) {
            case LedgerProtocol.PROPOSE -> of(CommandCodec.decode(payload));
            case LedgerProtocol.QUERY -> of(QueryCodec.decode(payload));
            case LedgerProtocol.HEARTBEAT -> "HEARTBEAT " + LedgerProtocol.decodeSession(payload);
            case LedgerProtocol.INQUIRE -> "INQUIRE " + of(LedgerProtocol.decodeGtrids(payload));
            case LedgerProtocol.COMMIT_JOINED ->
                "COMMIT JOINED " + of(LedgerProtocol.decodeCommitJoined(payload).decide());
            case LedgerProtocol.CALLS -> CallCodec.decodeRequest(payload).toString();
            case LedgerProtocol.VOTE -> of(JoinedVote.fromBytes(payload));
            case LedgerProtocol.REPORT_WAITS -> WaitCodec.decodeReport(payload).toString();
            default -> ofMethod(method);
        };
    }

    private static String ofReply(int method, byte[] reply) {
        return switch (method) {
            case LedgerProtocol.PROPOSE, LedgerProtocol.COMMIT_JOINED ->
                ResultCodec.decode(reply).toString();
            case LedgerProtocol.CALLS -> CallCodec.decodeAnswer(reply).toString();
            case LedgerProtocol.QUERY -> of(AnswerCodec.decode(reply));
            case LedgerProtocol.HEARTBEAT -> LedgerProtocol.decodeAlive(reply) ? "HEARTBEAT alive" : "HEARTBEAT ended";
            case LedgerProtocol.REPORT_WAITS -> WaitCodec.decodeNotice(reply).toString();
            default -> ofMethod(method) + " done";
        };
    }

    private static String of(JoinedVote vote) {
        return "VOTE " + vote.vote() + " of " + vote.session() + " on " + of(vote.gtrid())
                + (vote.why().isEmpty() ? "" : ": " + vote.why());
    }

    private static String of(Query query) {
        if (query instanceof Query.Outcomes outcomes) {
            return "Outcomes " + of(outcomes.gtrids());
        } else if (query instanceof Query.Unfinished unfinished) {
            return "Unfinished " + unfinished.resource();
        }
        return query.getClass().getSimpleName();
    }

    private static String of(Answer answer) {
        if (answer instanceof Answer.Outcomes outcomes) {
            return outcomes.outcomes().stream()
                    .map(one -> of(one.gtrid()) + " " + one.outcome() + (one.ownerAlive() ? "" : " owner gone"))
                    .collect(Collectors.joining(", "));
        } else if (answer instanceof Answer.Unfinished unfinished) {
            return unfinished.branches().size() + " unfinished"
                    + unfinished.branches().stream()
                            .map(one -> " " + of(one.branch().gtrid()) + "/"
                                    + one.branch().number() + " " + one.decision())
                            .collect(Collectors.joining(","));
        }
        return answer.getClass().getSimpleName();
    }

    static String ofPush(int method, byte[] payload) {
        return switch (method) {
            case LedgerProtocol.AGENT_WANTED -> "news: agent wanted " + LedgerProtocol.decodeResources(payload);
            case LedgerProtocol.OWNERS_DISCONNECTED ->
                "news: owners disconnected " + LedgerProtocol.decodeSessions(payload);
            case LedgerProtocol.OWNER_ASKED -> "news: owner asked " + of(LedgerProtocol.decodeGtrids(payload));
            case LedgerProtocol.SESSION_ENDED -> "news: session ended " + LedgerProtocol.decodeSession(payload);
            case LedgerProtocol.VOTES_WANTED -> {
                LedgerProtocol.VotesWanted wanted = LedgerProtocol.decodeVotesWanted(payload);
                yield "news: votes wanted of " + wanted.session() + " on " + of(wanted.gtrids());
            }
            case LedgerProtocol.JOINED_DECIDED -> {
                LedgerProtocol.JoinedDecided decided = LedgerProtocol.decodeJoinedDecided(payload);
                yield "news: " + of(decided.gtrid()) + " is " + decided.outcome();
            }
            default -> "news " + method;
        };
    }
}
