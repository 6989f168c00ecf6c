package io.nemcon.daemon.api;

import io.nemcon.admin.InstanceRemoval;
import io.nemcon.admin.Loss;
import io.nemcon.admin.RestoreDeclaration;
import io.nemcon.admin.Resumption;
import io.nemcon.admin.group.ActionJson;
import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.CloseAction;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.LeaderAction;
import io.nemcon.admin.group.MemberAction;
import io.nemcon.admin.group.Operator;
import io.nemcon.admin.group.ReleaseAction;
import io.nemcon.admin.group.RemoveAction;
import io.nemcon.admin.group.ResolveAction;
import io.nemcon.admin.group.TxId;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.ServiceName;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.OperatorCommand.RestoreScope;
import io.nemcon.daemon.http.HttpAnswer;
import io.nemcon.server.members.MemberRequest.Verb;
import io.nemcon.wire.WireEndpoint;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Handlers of the requests by which operators change something. A refusal is an error; a dry run that would be refused
 * is answered, and says so.
 *
 * @see ApiOperation.Handler
 */
final class ApiActions {

    private static final Map<String, Decision> DECISIONS =
            Map.of("commit", Decision.COMMIT, "rollback", Decision.ABORT);

    private static final Map<String, RestoreScope> SCOPES = Map.of(
            "only-this-database", RestoreScope.ONLY_THIS_DATABASE, "several-databases", RestoreScope.SEVERAL_DATABASES);

    private static final Map<String, Verb> VERBS =
            Map.of("add", Verb.ADD, "promote", Verb.PROMOTE, "remove", Verb.REMOVE);

    private interface Change {
        HttpAnswer make() throws AskFailedException, IOException, InterruptedException;
    }

    private ApiActions() {}

    private static <T> T oneOf(Map<String, T> values, ApiAsk ask, String field) {
        T value = values.get(ask.text(field));
        if (value == null) {
            throw new IllegalArgumentException("'" + field + "' must be one of "
                    + values.keySet().stream().sorted().toList() + ", not '" + ask.text(field) + "'");
        }
        return value;
    }

    private static HttpAnswer answer(ApiAsk ask, String refusal, Record result) throws AskFailedException, IOException {
        if (!refusal.isEmpty() && !ask.isDryRun()) {
            throw new AskFailedException(ExitCodes.FAILED, "refused: " + refusal);
        }
        return ApiOperations.json(result);
    }

    static HttpAnswer resolve(ApiAsk ask, GroupClient client)
            throws AskFailedException, IOException, InterruptedException {
        Decision decision = oneOf(DECISIONS, ask, "decision");
        ResolveAction resolve =
                ResolveAction.run(client, ask.operator(), TxId.find(client, ask.name()), decision, ask.isDryRun());
        return answer(ask, resolve.refusal(), resolve.json());
    }

    static HttpAnswer close(ApiAsk ask, GroupClient client)
            throws AskFailedException, IOException, InterruptedException {
        CloseAction close = CloseAction.run(client, ask.operator(), ask.nameAsNumber(), ask.isDryRun());
        if (close.incident() == null) {
            throw AskFailedException.missing(close.refusal());
        }
        return answer(ask, close.refusal(), close.json());
    }

    static HttpAnswer declareRestore(ApiAsk ask, GroupClient client)
            throws AskFailedException, IOException, InterruptedException {
        RestoreDeclaration declaration = RestoreDeclaration.run(
                client, ask.operator(), ask.nameAsNumber(), oneOf(SCOPES, ask, "scope"), ask.isDryRun());
        return answer(ask, declaration.refusal(), declaration.json());
    }

    static HttpAnswer resume(ApiAsk ask, GroupClient client)
            throws AskFailedException, IOException, InterruptedException {
        RestoreScope scope = oneOf(SCOPES, ask, "scope");
        List<Loss> losses = Resumption.lossesOf(client, List.of(ask.nameAsNumber()));
        Resumption resumption = Resumption.run(
                client,
                ask.operator(),
                losses,
                ask.list("seen"),
                scope,
                TxId.decisions(client, ask.list("commit"), ask.list("rollback")),
                ask.isDryRun());
        return answer(ask, resumption.refusal(), resumption.json());
    }

    static HttpAnswer release(ApiAsk ask, GroupClient client)
            throws AskFailedException, IOException, InterruptedException {
        ReleaseAction release = ReleaseAction.run(
                client, ask.operator(), new LockName(ask.name()), ask.number("token"), ask.isDryRun());
        if (release.before() == null) {
            throw AskFailedException.missing(release.refusal());
        }
        return answer(ask, release.refusal(), release.json());
    }

    static HttpAnswer remove(ApiAsk ask, GroupClient client)
            throws AskFailedException, IOException, InterruptedException {
        RemoveAction remove = RemoveAction.run(
                client,
                ask.operator(),
                new ResourceName(ask.name()),
                ask.flag("settled"),
                ask.has("left") ? Long.valueOf(ask.number("left")) : null,
                ask.isDryRun());
        return answer(ask, remove.refusal(), remove.json());
    }

    static HttpAnswer removeInstance(ApiAsk ask, GroupClient client)
            throws AskFailedException, IOException, InterruptedException {
        InstanceKey key = new InstanceKey(new ServiceName(ask.name()), ask.text("id"));
        InstanceRemoval removal = InstanceRemoval.run(client, ask.operator(), key, ask.moment("since"), ask.isDryRun());
        return answer(ask, removal.refusal(), removal.json());
    }

    static HttpAnswer changeMembers(ApiAsk ask, GroupClient client)
            throws AskFailedException, IOException, InterruptedException {
        Verb verb = oneOf(VERBS, ask, "verb");
        WireEndpoint node = WireEndpoint.parse(ask.text("node"));
        Operator operator = ask.operator();
        return rehearsed(
                ask, why -> new ActionJson.MembersChanged(ActionJson.Acceptance.of(true, why), null, null), () -> {
                    MemberAction change = MemberAction.run(client, operator, verb, node, ask.isDryRun());
                    if (verb == Verb.REMOVE && !change.changed()) {
                        throw AskFailedException.missing(change.already());
                    }
                    return ApiOperations.json(change.json());
                });
    }

    static HttpAnswer transfer(ApiAsk ask, GroupClient client)
            throws AskFailedException, IOException, InterruptedException {
        Operator operator = ask.operator();
        return rehearsed(ask, why -> new ActionJson.LeaderChanged(true, false, why, null), () -> {
            LeaderAction transfer = LeaderAction.run(
                    client, operator, endpointIn(ask, "from"), endpointIn(ask, "node"), ask.isDryRun());
            if (transfer.missed() != null) {
                throw new AskFailedException(
                        ExitCodes.FAILED,
                        transfer.missed() + " did not take over in time: check whether it lags" + " behind");
            }
            return ApiOperations.json(transfer.json());
        });
    }

    private static @Nullable WireEndpoint endpointIn(ApiAsk ask, String field) {
        return ask.text(field).isEmpty() ? null : WireEndpoint.parse(ask.text(field));
    }

    /** Makes a change that the leader refuses by an error. In a dry run that is the answer. */
    private static HttpAnswer rehearsed(ApiAsk ask, Function<String, Record> refusal, Change change)
            throws AskFailedException, IOException, InterruptedException {
        try {
            return change.make();
        } catch (AskFailedException refused) {
            if (!ask.isDryRun() || refused.isMissing() || refused.exitCode() != ExitCodes.FAILED) {
                throw refused;
            }
            return ApiOperations.json(refusal.apply(String.valueOf(refused.getMessage())));
        }
    }
}
