package io.nemcon.server.tree.service;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.server.tree.ImportedNode;
import io.nemcon.server.tree.Tree;
import io.nemcon.server.tree.TreeCodec;
import io.nemcon.server.tree.TreeCommand;
import java.util.List;
import java.util.stream.IntStream;

/**
 * An operator's request to the leader to import nodes. It can be repeated safely. The answer has one byte for each node:
 * its state afterwards.
 */
public record TreeImport(TreeCommand.Import command, boolean dryRun) {

    public static final int SERVICE = TreeLeader.SERVICE;
    public static final int METHOD = TreeLeader.IMPORT;

    private static final List<ImportedNode.State> STATES = List.of(ImportedNode.State.values());

    public byte[] toBytes() {
        ByteWriter out = new ByteWriter().writeBoolean(dryRun);
        TreeCodec.write(out, command);
        return out.toByteArray();
    }

    static TreeImport fromBytes(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        boolean dryRun = in.readBoolean();
        List<TreeCommand> commands = TreeCodec.decode(in);
        if (commands.size() == 1 && commands.get(0) instanceof TreeCommand.Import command) {
            return new TreeImport(command, dryRun);
        }
        throw new MalformedBytesException("the request is not an import");
    }

    byte[] answerFrom(Tree tree) {
        ByteWriter out = new ByteWriter();
        command.nodes().forEach(node -> out.writeByte(node.stateIn(tree.nodes()).ordinal()));
        return out.toByteArray();
    }

    public static List<ImportedNode.State> statesIn(byte[] answer) {
        return IntStream.range(0, answer.length)
                .mapToObj(i -> STATES.get(answer[i]))
                .toList();
    }
}
