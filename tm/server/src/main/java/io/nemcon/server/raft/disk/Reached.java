package io.nemcon.server.raft.disk;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Records in a file how far the log went: the newest entry that is both committed and on this node's disk. Raft never
 * takes such an entry back, so a log that ends before it has lost entries. Thread-safe; only {@link #note} waits for
 * the disk.
 *
 * <p>The file has two records, written in turn, each in a sector of its own: magic (4), format (4), index (8), checksum
 * (4).
 */
public final class Reached implements Closeable {

    private static final int MAGIC = 0x4E4D5245;
    private static final int FORMAT = 1;
    private static final int PLACE_BYTES = 20;
    private static final int SECTOR_BYTES = 4096;

    /** A position in the log. Two logs with the same entry there are the same up to it (Raft 5.3). */
    public record Place(long index, long term) {

        static final Place NONE = new Place(0, 0);

        /**
         * Whether a log that ends here has that committed entry, and not one of another leader that was never
         * committed.
         */
        boolean has(Place committed) {
            return index >= committed.index && term >= committed.term;
        }
    }

    /** Not a channel, which an interrupt would close. */
    private final RandomAccessFile file;

    private long noted;
    private int sector;
    private Place committedBefore = Place.NONE;
    private volatile Place committed = Place.NONE;
    private volatile Place forced = Place.NONE;

    private Reached(RandomAccessFile file, long noted) {
        this.file = file;
        this.noted = noted;
    }

    /** Returns the index that was recorded last; 0 if there is none. */
    static long read(Path file) throws IOException, DamagedFileException {
        byte[] bytes = Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
        long index = 0;
        boolean written = false;
        for (byte one : bytes) {
            written |= one != 0;
        }
        for (int at = 0; at + PLACE_BYTES <= bytes.length; at += SECTOR_BYTES) {
            index = Math.max(index, indexAt(Arrays.copyOfRange(bytes, at, at + PLACE_BYTES)));
        }
        if (written && index == 0) {
            throw new DamagedFileException(file + " is damaged");
        }
        return index;
    }

    private static long indexAt(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, PLACE_BYTES - Integer.BYTES);
        ByteBuffer place = ByteBuffer.wrap(bytes);
        boolean whole = place.getInt() == MAGIC && place.getInt() == FORMAT;
        long index = place.getLong();
        return whole && place.getInt() == (int) crc.getValue() ? index : 0;
    }

    /** Opens the file, and goes on from what is recorded there. */
    public static Reached open(Path file) throws IOException, DamagedFileException {
        long noted = read(file);
        return new Reached(new RandomAccessFile(file.toFile(), "rw"), noted);
    }

    /** Called when every entry up to this one is committed. */
    public void committed(long index, long term) {
        committed = new Place(index, term);
    }

    /** Returns where the log ends. After a snapshot it may have no entry, and then ends with that snapshot. */
    public Place end() {
        Place onDisk = forced;
        Place known = committed;
        return onDisk.has(known) ? onDisk : known;
    }

    /** Called when the log on this disk ends with this entry. The term is 0 if it is not known. */
    void forced(long index, long term) {
        forced = new Place(index, term);
    }

    /**
     * Records the progress since the last call. An entry can be committed before it is on this disk; then the next call
     * records it.
     *
     * @return whether anything was ever recorded
     */
    public synchronized boolean note() throws IOException {
        Place now = committed;
        Place end = forced;
        if (end.has(now)) {
            write(now.index);
        } else if (end.has(committedBefore)) {
            write(committedBefore.index);
        }
        committedBefore = now;
        return noted > 0;
    }

    private void write(long index) throws IOException {
        if (index <= noted) {
            return;
        }
        ByteBuffer bytes =
                ByteBuffer.allocate(PLACE_BYTES).putInt(MAGIC).putInt(FORMAT).putLong(index);
        CRC32C crc = new CRC32C();
        crc.update(bytes.array(), 0, bytes.position());
        bytes.putInt((int) crc.getValue());
        file.seek((long) sector * SECTOR_BYTES);
        file.write(bytes.array());
        file.getFD().sync();
        sector = 1 - sector;
        noted = index;
    }

    @Override
    public synchronized void close() throws IOException {
        file.close();
    }
}
