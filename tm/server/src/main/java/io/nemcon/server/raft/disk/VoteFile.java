package io.nemcon.server.raft.disk;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.EnumOutter.ErrorType;
import com.alipay.sofa.jraft.entity.LocalStorageOutter.StablePBMeta;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.option.RaftMetaStorageOptions;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import com.alipay.sofa.jraft.storage.io.ProtoBufFile;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node's term and vote in JRaft's own format, with a checksum: a node that reads a wrong term can vote twice in
 * the same one. The checksum is a field that JRaft does not know and skips. Changes are forced to disk on return. For
 * one thread at a time.
 */
final class VoteFile implements RaftMetaStorage {

    private static final Logger LOG = LoggerFactory.getLogger(VoteFile.class);
    private static final String NAME = "raft_meta";
    private static final int CHECKSUM_FIELD = 15;

    private final Path folder;
    private long term;
    private PeerId votedFor = PeerId.emptyPeer();
    private @Nullable NodeImpl node;

    VoteFile(Path folder) {
        this.folder = folder;
    }

    /** Returns the term of the node; 0 if it never took part. */
    static long term(Path folder) throws IOException, DamagedFileException {
        StablePBMeta vote = read(folder);
        return vote == null ? 0 : vote.getTerm();
    }

    private static @Nullable StablePBMeta read(Path folder) throws IOException, DamagedFileException {
        Path file = folder.resolve(NAME);
        if (!Files.exists(file)) {
            return null;
        }
        try {
            Message found = new ProtoBufFile(file.toString()).load();
            if (found instanceof StablePBMeta vote && isWhole(vote) && new PeerId().parse(vote.getVotedfor())) {
                return vote;
            }
        } catch (IOException | RuntimeException e) {
            throw new DamagedFileException(file + " can't be read (" + e + ")", e);
        }
        throw new DamagedFileException(file + " is damaged");
    }

    /** Whether the checksum is right. Files that JRaft wrote by itself have none. */
    private static boolean isWhole(StablePBMeta vote) {
        Map<Integer, UnknownFieldSet.Field> others = vote.getUnknownFields().asMap();
        return others.isEmpty() || vote.equals(withChecksum(vote.getTerm(), vote.getVotedfor()));
    }

    private static StablePBMeta withChecksum(long term, String votedFor) {
        StablePBMeta vote =
                StablePBMeta.newBuilder().setTerm(term).setVotedfor(votedFor).build();
        CRC32C crc = new CRC32C();
        crc.update(vote.toByteArray());
        UnknownFieldSet.Field checksum = UnknownFieldSet.Field.newBuilder()
                .addFixed32((int) crc.getValue())
                .build();
        return vote.toBuilder()
                .setUnknownFields(UnknownFieldSet.newBuilder()
                        .addField(CHECKSUM_FIELD, checksum)
                        .build())
                .build();
    }

    @Override
    public boolean init(RaftMetaStorageOptions options) {
        node = options.getNode();
        try {
            Files.createDirectories(folder);
            StablePBMeta vote = read(folder);
            if (vote != null) {
                term = vote.getTerm();
                votedFor.parse(vote.getVotedfor());
            }
            return true;
        } catch (IOException | DamagedFileException e) {
            LOG.error("the term and the vote of this node can't be read", e);
            return false;
        }
    }

    @Override
    public void shutdown() {
        // each change is on the disk already
    }

    @Override
    public boolean setTerm(long newTerm) {
        return setTermAndVotedFor(newTerm, votedFor);
    }

    @Override
    public long getTerm() {
        return term;
    }

    @Override
    public boolean setVotedFor(PeerId peer) {
        return setTermAndVotedFor(term, peer);
    }

    @Override
    public PeerId getVotedFor() {
        return votedFor;
    }

    @Override
    public boolean setTermAndVotedFor(long newTerm, PeerId peer) {
        term = newTerm;
        votedFor = peer;
        Path file = folder.resolve(NAME);
        try {
            if (new ProtoBufFile(file.toString()).save(withChecksum(term, peer.toString()), true)) {
                return true;
            }
            LOG.error("the file {} with this node's Raft term and vote could not be replaced", file);
        } catch (IOException e) {
            LOG.error("the file {} with this node's Raft term and vote could not be written", file, e);
        }
        if (node != null) {
            node.onError(new RaftException(ErrorType.ERROR_TYPE_META, RaftError.EIO, "%s could not be written", file));
        }
        return false;
    }
}
