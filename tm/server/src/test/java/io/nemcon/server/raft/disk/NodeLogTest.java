package io.nemcon.server.raft.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node's log as JRaft sees it, before and after it is opened again. */
class NodeLogTest {

    @TempDir
    Path folder;

    private ConfigurationManager members;
    private LogStorage log;

    @BeforeEach
    void open() {
        members = new ConfigurationManager();
        LogStorageOptions options = new LogStorageOptions();
        options.setConfigurationManager(members);
        options.setLogEntryCodecFactory(LogEntryV2CodecFactory.getInstance());
        log = new NodeLog(folder.resolve("log"));
        assertThat(log.init(options)).isTrue();
    }

    private void again() {
        log.shutdown();
        open();
    }

    @AfterEach
    void close() {
        log.shutdown();
    }

    private static LogEntry data(long index, long term) {
        LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_DATA);
        entry.setId(new LogId(index, term));
        entry.setData(ByteBuffer.wrap(("entry " + index).getBytes(StandardCharsets.US_ASCII)));
        entry.setChecksum(entry.checksum());
        return entry;
    }

    private static LogEntry members(long index, long term, int port) {
        LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_CONFIGURATION);
        entry.setId(new LogId(index, term));
        entry.setPeers(List.of(new PeerId("127.0.0.1", port)));
        entry.setChecksum(entry.checksum());
        return entry;
    }

    @Test
    void entriesComeBackAsTheyWere() {
        assertThat(log.getFirstLogIndex()).isEqualTo(1);
        assertThat(log.getLastLogIndex()).isZero();
        List<LogEntry> entries = List.of(members(1, 1, 7001), data(2, 1), data(3, 2));
        assertThat(log.appendEntries(entries)).isEqualTo(3);

        again();

        assertThat(log.getLastLogIndex()).isEqualTo(3);
        for (LogEntry entry : entries) {
            LogEntry found = log.getEntry(entry.getId().getIndex());
            assertThat(found).isEqualTo(entry);
            assertThat(found.isCorrupted()).isFalse();
        }
        assertThat(log.getEntry(0)).isNull();
        assertThat(log.getEntry(4)).isNull();
    }

    /** A leader would send it to a node that is behind. The entry has no checksum of JRaft's. */
    @Test
    void anEntryThatIsDamagedWhileTheLogIsOpenIsNotGivenOut() throws IOException {
        for (long index = 1; index <= 100; index++) {
            LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_DATA);
            entry.setId(new LogId(index, 1));
            entry.setData(data(index, 1).getData());
            log.appendEntries(List.of(entry));
        }
        Path segment;
        try (Stream<Path> files = Files.list(folder.resolve("log"))) {
            segment = files.filter(file -> file.toString().endsWith(".segment"))
                    .sorted()
                    .findFirst()
                    .orElseThrow();
        }
        int at = Files.readString(segment, StandardCharsets.ISO_8859_1).indexOf("entry 7");
        try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
            file.seek(at);
            file.write('E');
        }

        assertThatThrownBy(() -> log.getEntry(7)).hasMessageContainingAll("entry 7", "cannot be read");
    }

    /** Those that were appended last are not read from the disk, and are the same. */
    @Test
    void manyEntriesAreFoundWhileTheLogIsOpen() {
        int many = 200;
        for (long index = 1; index <= many; index++) {
            log.appendEntries(List.of(data(index, 1)));
            assertThat(log.getEntry(index)).isEqualTo(data(index, 1));
            assertThat(log.getEntry(index + 1)).isNull();
        }
        assertThat(log.truncatePrefix(many)).isTrue();
        assertThat(log.getEntry(many - 1)).isNull();
        assertThat(log.getEntry(many)).isEqualTo(data(many, 1));
    }

    @Test
    void membersThatAnotherLeadersEntriesReplacedAreForgotten() {
        log.appendEntries(List.of(members(1, 1, 7001), data(2, 1), members(3, 1, 7002)));
        assertThat(log.getEntry(3).getId().getTerm()).isEqualTo(1);
        assertThat(log.truncateSuffix(2)).isTrue();
        assertThat(log.getEntry(3)).isNull();
        log.appendEntries(List.of(data(3, 2)));
        assertThat(log.getEntry(3).getId().getTerm()).isEqualTo(2);

        again();

        assertThat(members.getLastConfiguration().getId()).isEqualTo(new LogId(1, 1));
        assertThat(log.getEntry(3).getId().getTerm()).isEqualTo(2);
        log.appendEntries(List.of(members(4, 2, 7003)));

        again();

        assertThat(members.getLastConfiguration().getConf().getPeers()).containsExactly(new PeerId("127.0.0.1", 7003));
    }

    /** The log ended before the snapshot that the leader sent. */
    @Test
    void aLogGoesOnBehindASnapshot() {
        log.appendEntries(List.of(data(1, 1), data(2, 1)));
        assertThat(log.truncatePrefix(11)).isTrue();

        again();

        assertThat(log.getFirstLogIndex()).isEqualTo(11);
        assertThat(log.getLastLogIndex()).isZero();
        assertThat(log.appendEntries(List.of(data(11, 3)))).isEqualTo(1);
        assertThat(log.reset(21)).isTrue();
        assertThat(log.getFirstLogIndex()).isEqualTo(21);
        assertThat(log.getLastLogIndex()).isZero();
        assertThat(log.appendEntry(data(21, 4))).isTrue();
    }

    @Test
    void whatDoesNotFitIsNotTaken() {
        assertThat(log.appendEntries(List.of(data(5, 1)))).isZero();
        assertThat(log.getLastLogIndex()).isZero();
    }

    @Test
    void aLogThatIsOpenElsewhereIsNotOpened() {
        LogStorageOptions options = new LogStorageOptions();
        options.setConfigurationManager(new ConfigurationManager());

        assertThat(new NodeLog(folder.resolve("log")).init(options)).isFalse();
    }
}
