package io.nemcon.protocols.zookeeper;

import io.nemcon.server.tree.Code;
import io.nemcon.server.tree.NodeStat;
import java.util.ArrayList;
import java.util.List;
import org.apache.jute.Record;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.proto.ErrorResponse;
import org.apache.zookeeper.proto.MultiHeader;

/**
 * The answer to a request.
 *
 * @param body the records that follow the header; none if the code is an error
 */
record Reply(Code code, List<Record> body) {

    static final Reply EMPTY = new Reply(Code.OK, List.of());

    static Reply of(Record body) {
        return new Reply(Code.OK, List.of(body));
    }

    static Reply error(Code code) {
        return new Reply(code, List.of());
    }

    static Stat stat(NodeStat stat) {
        return new Stat(
                stat.czxid(),
                stat.mzxid(),
                stat.ctime(),
                stat.mtime(),
                stat.version(),
                stat.cversion(),
                stat.aversion(),
                stat.ephemeralOwner(),
                stat.dataLength(),
                stat.numChildren(),
                stat.pzxid());
    }

    /** Collects the results of a multi. Its reply is OK even if its operations have failed. */
    static final class Multi {

        private final List<Record> body = new ArrayList<>();

        void add(int type, Reply result) {
            body.add(new MultiHeader(type, false, Code.OK.number()));
            body.addAll(result.body());
        }

        void addError(Code code) {
            body.add(new MultiHeader(OpCode.ERROR, false, code.number()));
            body.add(new ErrorResponse(code.number()));
        }

        Reply finish() {
            body.add(new MultiHeader(-1, true, -1));
            return new Reply(Code.OK, body);
        }
    }
}
