package io.nemcon.protocols.zookeeper;

import static io.nemcon.protocols.zookeeper.Request.text;
import static java.util.Objects.requireNonNull;

import io.nemcon.server.tree.Acl;
import io.nemcon.server.tree.Code;
import io.nemcon.server.tree.Identity;
import io.nemcon.server.tree.Operation;
import io.nemcon.server.tree.Outcome;
import java.util.List;
import org.apache.jute.Record;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.proto.CheckVersionRequest;
import org.apache.zookeeper.proto.Create2Response;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.CreateResponse;
import org.apache.zookeeper.proto.CreateTTLRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.SetACLRequest;
import org.apache.zookeeper.proto.SetACLResponse;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.proto.SetDataResponse;
import org.jspecify.annotations.Nullable;

/** Translates write requests into the tree's operations, and their outcomes into replies. */
final class Writes {

    private Writes() {}

    static List<Operation> operationsOf(Request request) {
        List<Request> parts = request.type() == OpCode.MULTI ? request.parts() : List.of(request);
        return parts.stream().map(part -> operation(part.body())).toList();
    }

    private static Operation operation(@Nullable Record body) {
        return switch (requireNonNull(body)) {
            case CreateRequest create ->
                new Operation.Create(
                        text(create.getPath()),
                        create.getData(),
                        acl(create.getAcl()),
                        create.getFlags(),
                        Operation.Create.NO_TTL);
            case CreateTTLRequest create ->
                new Operation.Create(
                        text(create.getPath()),
                        create.getData(),
                        acl(create.getAcl()),
                        create.getFlags(),
                        create.getTtl());
            case DeleteRequest delete -> new Operation.Delete(text(delete.getPath()), delete.getVersion());
            case SetDataRequest set -> new Operation.SetData(text(set.getPath()), set.getData(), set.getVersion());
            case SetACLRequest set -> new Operation.SetAcl(text(set.getPath()), acl(set.getAcl()), set.getVersion());
            default -> {
                CheckVersionRequest check = (CheckVersionRequest) body;
                yield new Operation.Check(text(check.getPath()), check.getVersion());
            }
        };
    }

    static List<Acl> acl(@Nullable List<ACL> entries) {
        return Request.list(entries).stream()
                .map(entry -> new Acl(
                        entry.getPerms(),
                        new Identity(
                                text(entry.getId().getScheme()),
                                text(entry.getId().getId()))))
                .toList();
    }

    static Reply replyTo(Request request, Outcome outcome) {
        boolean sessionRefused = outcome.code() != Code.OK && outcome.results().isEmpty();
        if (request.type() == OpCode.MULTI && !sessionRefused) {
            return replyToMulti(request.parts(), outcome);
        }
        return outcome.code() == Code.OK
                ? reply(request.type(), outcome.results().get(0))
                : Reply.error(outcome.code());
    }

    private static Reply replyToMulti(List<Request> parts, Outcome outcome) {
        Reply.Multi multi = new Reply.Multi();
        for (int i = 0; i < parts.size(); i++) {
            int type = parts.get(i).type();
            Outcome.Result result = outcome.results().get(i);
            if (outcome.code() != Code.OK) {
                multi.addError(result.code());
            } else {
                boolean createsWithStat = type == OpCode.CREATE_CONTAINER || type == OpCode.CREATE_TTL;
                multi.add(createsWithStat ? OpCode.CREATE_2 : type, reply(type, result));
            }
        }
        return multi.finish();
    }

    private static Reply reply(int type, Outcome.Result result) {
        return switch (type) {
            case OpCode.CREATE -> Reply.of(new CreateResponse(result.path()));
            case OpCode.CREATE_2, OpCode.CREATE_CONTAINER, OpCode.CREATE_TTL ->
                Reply.of(new Create2Response(result.path(), stat(result)));
            case OpCode.SET_DATA -> Reply.of(new SetDataResponse(stat(result)));
            case OpCode.SET_ACL -> Reply.of(new SetACLResponse(stat(result)));
            default -> Reply.EMPTY;
        };
    }

    private static Stat stat(Outcome.Result result) {
        return Reply.stat(requireNonNull(result.stat()));
    }
}
