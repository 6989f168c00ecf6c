package io.nemcon.server.raft.disk;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.LogEntry;
import io.nemcon.node.log.local.EntryLog;
import java.io.IOException;
import java.util.List;
import java.util.TreeMap;

/** The changes of members that a log holds, by index. Collects them while the log is read. */
final class MemberEntries implements EntryLog.Contents {

    private final TreeMap<Long, byte[]> entries = new TreeMap<>();

    @Override
    public void take(long first, long at, List<byte[]> appended) {
        entries.tailMap(at, true).clear();
        entries.headMap(first, false).clear();
        long index = at;
        for (byte[] entry : appended) {
            if (StoredEntry.isOfMembers(entry)) {
                entries.put(index, entry);
            }
            index++;
        }
    }

    void addTo(ConfigurationManager known) throws IOException {
        for (byte[] bytes : entries.values()) {
            LogEntry entry = StoredEntry.decode(bytes);
            if (entry == null) {
                throw new IOException("a log entry that lists the group's members can't be read");
            }
            ConfigurationEntry members = new ConfigurationEntry();
            members.setId(entry.getId());
            members.setConf(new Configuration(entry.getPeers(), entry.getLearners()));
            if (entry.getOldPeers() != null) {
                members.setOldConf(new Configuration(entry.getOldPeers(), entry.getOldLearners()));
            }
            known.add(members);
        }
    }
}
