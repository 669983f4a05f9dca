package zabra.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * A directory in memory that can crash, fail, fill up and rot, all decided by its user and a seeded
 * generator, so that a run can be repeated exactly.
 *
 * <p>Each file has durable content and the changes made since its last sync; the directory
 * likewise. A {@link #crash} keeps, loses or tears (by sectors of 512 bytes) each unsynced write,
 * keeps or loses each unsynced change of a name independently, and makes all open files unusable.
 * Thread-safe.
 */
public final class SimulatedDisk implements Disk {
    private static final int SECTOR = 512;

    private final String label;
    private Map<String, Inode> names = new TreeMap<>();
    private Map<String, Inode> durableNames = new TreeMap<>();
    private final List<NameChange> nameChanges = new ArrayList<>();
    private long clockMillis;
    private long generation;
    private long operations;
    private long failAt = Long.MAX_VALUE;
    private boolean failOnce;
    private long capacity = Long.MAX_VALUE;
    private long sizeBytes = Long.MAX_VALUE;
    private int filesMax = Integer.MAX_VALUE;
    private long quotaBytes = Long.MAX_VALUE;
    private long syncs;
    private long countings;

    public SimulatedDisk() {
        this("simulated");
    }

    /**
     * @param label what messages call the directory
     */
    public SimulatedDisk(String label) {
        this.label = label;
    }

    /** An unsynced change of the directory; {@code inode} null for a removed name. */
    private record NameChange(String name, Inode inode, String removed) {}

    /** An unsynced change of a file: bytes written, or (bytes null) a new size. */
    private record Change(long position, byte[] bytes, long size) {}

    /** Bytes with an implicit tail of zeros, so that preallocated space costs nothing. */
    private static final class Content {
        private static final byte[] ZEROS = new byte[256];

        byte[] bytes = new byte[0];
        long size;

        /** The sectors that take room. The others are holes. */
        BitSet sectors = new BitSet();

        Content copy() {
            Content copy = new Content();
            copy.bytes = bytes.clone();
            copy.size = size;
            copy.sectors = (BitSet) sectors.clone();
            return copy;
        }

        void write(long position, byte[] source, int offset, int length) {
            size = Math.max(size, position + length);
            if (length > 0) {
                sectors.set(sector(position), sector(position + length - 1) + 1);
            }
            int useful = length;
            while (useful >= ZEROS.length
                    && position + useful - ZEROS.length >= bytes.length
                    && Arrays.equals(
                            source,
                            offset + useful - ZEROS.length,
                            offset + useful,
                            ZEROS,
                            0,
                            ZEROS.length)) {
                useful -= ZEROS.length;
            }
            while (useful > 0
                    && position + useful > bytes.length
                    && source[offset + useful - 1] == 0) {
                useful--;
            }
            if (useful == 0) {
                return;
            }
            int end = Math.toIntExact(position + useful);
            if (end > bytes.length) {
                bytes = Arrays.copyOf(bytes, Math.max(end, Math.min(bytes.length * 2, 1 << 24)));
            }
            System.arraycopy(source, offset, bytes, (int) position, useful);
        }

        void resize(long newSize) {
            if (newSize < bytes.length) {
                bytes = Arrays.copyOf(bytes, (int) newSize);
            }
            size = newSize;
            int kept = sector(newSize + SECTOR - 1);
            sectors.clear(kept, Math.max(kept, sectors.length()));
        }

        /** How many of these bytes fit if so many new sectors are free. */
        int fitting(long position, int length, long freeSectors) {
            long left = freeSectors;
            for (int at = sectors.nextClearBit(sector(position));
                    (long) at * SECTOR < position + length;
                    at = sectors.nextClearBit(at + 1)) {
                if (left-- <= 0) {
                    return Math.clamp((long) at * SECTOR - position, 0, length);
                }
            }
            return length;
        }

        void makeHole(long from, long to) {
            Arrays.fill(
                    bytes,
                    (int) Math.min(from, bytes.length),
                    (int) Math.min(to, bytes.length),
                    (byte) 0);
            sectors.clear(sector(from + SECTOR - 1), sector(to));
        }

        long usedBytes() {
            return (long) sectors.cardinality() * SECTOR;
        }

        static int sector(long position) {
            return Math.toIntExact(position / SECTOR);
        }

        void apply(Change change) {
            if (change.bytes == null) {
                resize(change.size);
            } else {
                write(change.position, change.bytes, 0, change.bytes.length);
            }
        }
    }

    private static final class Inode {
        Content durable = new Content();
        Content current = new Content();
        final List<Change> changes = new ArrayList<>();
        long modified;

        /** The last {@link #used} that has counted this file, which may have two names. */
        long counted;
    }

    // Faults.

    /** Every operation after the next {@code count} ones fails, the first half done. */
    public synchronized void failAfter(long count) {
        failAt = operations + count;
        failOnce = false;
    }

    /** One operation, after the next {@code count} ones, fails half done. */
    public synchronized void failOnceAfter(long count) {
        failAt = operations + count;
        failOnce = true;
    }

    /** No operation fails any more. */
    public synchronized void heal() {
        failAt = Long.MAX_VALUE;
        capacity = Long.MAX_VALUE;
    }

    /** The size of the volume, which no fault changes. */
    public synchronized void setSize(long bytes, int files) {
        sizeBytes = bytes;
        filesMax = files;
    }

    /** A limit like {@link #setSize}, which the free space does not show. */
    public synchronized void setQuota(long bytes) {
        quotaBytes = bytes;
    }

    /** Whether {@link #setCapacity} is in force. */
    public synchronized boolean isFilled() {
        return capacity != Long.MAX_VALUE;
    }

    /** The room that a file takes, in whole sectors and without its holes. */
    public synchronized long usedBytes(String name) {
        return names.get(name).current.usedBytes();
    }

    /** Another program fills the disk: until it heals, all files hold at most this many bytes. */
    public synchronized void setCapacity(long bytes) {
        capacity = bytes;
    }

    /** Changes so far, each of which can be made to fail: opens, writes, syncs, renames, … */
    public synchronized long operations() {
        return operations;
    }

    /** File syncs so far. */
    public synchronized long syncs() {
        return syncs;
    }

    /** Whether a file whose name begins so has changes that no sync has made durable. */
    public synchronized boolean hasUnsynced(String prefix) {
        for (Map.Entry<String, Inode> each : names.entrySet()) {
            if (each.getKey().startsWith(prefix)
                    && (!each.getValue().changes.isEmpty()
                            || durableNames.get(each.getKey()) != each.getValue())) {
                return true;
            }
        }
        return false;
    }

    /** Changes one byte, durably: {@code mask} is xored onto it. */
    public synchronized void corrupt(String name, long position, int mask) {
        Inode inode = names.get(name);
        byte[] one = new byte[1];
        read(inode, position, one, 0, 1);
        one[0] ^= (byte) mask;
        inode.current.write(position, one, 0, 1);
        inode.durable.write(position, one, 0, 1);
    }

    /** Power fails: what was not synced is kept, lost or torn as {@code random} says. */
    public synchronized void crash(RandomGenerator random) {
        generation++;
        for (NameChange change : nameChanges) {
            if (random.nextBoolean()) {
                apply(durableNames, change);
            }
        }
        nameChanges.clear();
        names = new TreeMap<>(durableNames);
        for (Inode inode : List.copyOf(durableNames.values())) {
            int mood = random.nextInt(4);
            for (Change change : inode.changes) {
                switch (mood) {
                    case 0 -> inode.durable.apply(change);
                    case 1 -> {}
                    default -> tear(inode.durable, change, random);
                }
            }
            inode.changes.clear();
            inode.current = inode.durable.copy();
        }
        heal();
    }

    private static void tear(Content content, Change change, RandomGenerator random) {
        if (change.bytes == null) {
            if (random.nextBoolean()) {
                content.apply(change);
            }
            return;
        }
        long at = change.position;
        long end = at + change.bytes.length;
        while (at < end) {
            long edge = Math.min(end, (at / SECTOR + 1) * SECTOR);
            if (random.nextInt(4) != 0) {
                content.write(at, change.bytes, (int) (at - change.position), (int) (edge - at));
            }
            at = edge;
        }
    }

    private static void apply(Map<String, Inode> map, NameChange change) {
        if (change.removed != null) {
            map.remove(change.removed);
        }
        if (change.inode != null) {
            map.put(change.name, change.inode);
        }
    }

    // The port.

    @Override
    public synchronized List<String> list() {
        return List.copyOf(names.keySet());
    }

    @Override
    public synchronized boolean exists(String name) {
        return names.containsKey(name);
    }

    @Override
    public synchronized long size(String name) throws IOException {
        return existing(name).current.size;
    }

    @Override
    public synchronized long modifiedMillis(String name) throws IOException {
        return existing(name).modified;
    }

    @Override
    public synchronized DiskFile open(String name) throws IOException {
        checkName(name);
        Inode inode = names.get(name);
        if (inode == null) {
            step("create " + name);
            if (filesMax != Integer.MAX_VALUE
                    && names.values().stream().distinct().count() >= filesMax) {
                throw noRoom(name, false);
            }
            inode = new Inode();
            inode.modified = ++clockMillis;
            changeName(new NameChange(name, inode, null));
        }
        return new OpenFile(name, inode, generation, true);
    }

    @Override
    public synchronized DiskFile openForRead(String name) throws IOException {
        return new OpenFile(name, existing(name), generation, false);
    }

    @Override
    public synchronized void rename(String from, String to) throws IOException {
        checkName(to);
        Inode inode = existing(from);
        step("rename " + from);
        changeName(new NameChange(to, inode, from));
    }

    @Override
    public synchronized boolean link(String existing, String name) throws IOException {
        checkName(name);
        Inode inode = existing(existing);
        step("link " + existing);
        changeName(new NameChange(name, inode, null));
        return true;
    }

    @Override
    public synchronized void delete(String name) throws IOException {
        existing(name);
        step("delete " + name);
        changeName(new NameChange(name, null, name));
    }

    @Override
    public synchronized void syncDirectory() throws IOException {
        step("sync directory");
        durableNames = new TreeMap<>(names);
        nameChanges.clear();
    }

    @Override
    public synchronized long freeBytes() {
        return Math.max(0, Math.min(sizeBytes, capacity) - used());
    }

    @Override
    public synchronized long totalBytes() {
        return sizeBytes;
    }

    /** The hole is durable at once, which is the worst that a crash can do. */
    @Override
    public synchronized boolean makeHole(String name, long from, long to) throws IOException {
        Inode inode = existing(name);
        if (Collections.frequency(names.values(), inode) > 1) {
            return false;
        }
        step("make a hole in " + name);
        inode.current.makeHole(from, to);
        inode.durable.makeHole(from, to);
        return true;
    }

    private NoRoomException noRoom(String name, boolean quota) {
        return new NoRoomException(
                describe(name) + (quota ? ": Disk quota exceeded" : ": No space left on device"),
                quota,
                null);
    }

    @Override
    public String describe(String name) {
        return label + "/" + name;
    }

    private void changeName(NameChange change) {
        apply(names, change);
        nameChanges.add(change);
    }

    private static void checkName(String name) {
        if (name.isEmpty() || name.indexOf('/') >= 0 || name.equals(".") || name.equals("..")) {
            throw new IllegalArgumentException("not a plain file name: " + name);
        }
    }

    private Inode existing(String name) throws IOException {
        checkName(name);
        Inode inode = names.get(name);
        if (inode == null) {
            throw new java.nio.file.NoSuchFileException(describe(name));
        }
        return inode;
    }

    private void step(String what) throws IOException {
        if (operations++ >= failAt) {
            if (failOnce) {
                failAt = Long.MAX_VALUE;
            }
            throw new IOException("simulated failure: " + what);
        }
    }

    private long used() {
        long used = 0;
        countings++;
        for (Inode inode : names.values()) {
            used += inode.counted == countings ? 0 : inode.current.usedBytes();
            inode.counted = countings;
        }
        return used;
    }

    private static int read(Inode inode, long position, byte[] target, int offset, int length) {
        Content content = inode.current;
        if (position >= content.size) {
            return -1;
        }
        int count = (int) Math.min(length, content.size - position);
        int present = (int) Math.max(0, Math.min(count, content.bytes.length - position));
        if (present > 0) {
            System.arraycopy(content.bytes, (int) position, target, offset, present);
        }
        Arrays.fill(target, offset + present, offset + count, (byte) 0);
        return count;
    }

    private final class OpenFile implements DiskFile {
        private final String name;
        private final Inode inode;
        private final long born;
        private final boolean writable;
        private boolean closed;

        OpenFile(String name, Inode inode, long born, boolean writable) {
            this.name = name;
            this.inode = inode;
            this.born = born;
            this.writable = writable;
        }

        private void check() throws IOException {
            if (closed || born != generation) {
                throw new IOException(closed ? "file is closed" : "the machine crashed");
            }
        }

        private void checkWritable() throws IOException {
            check();
            if (!writable) {
                throw new java.nio.channels.NonWritableChannelException();
            }
        }

        @Override
        public int read(long position, byte[] target, int offset, int length) throws IOException {
            synchronized (SimulatedDisk.this) {
                check();
                return SimulatedDisk.read(inode, position, target, offset, length);
            }
        }

        @Override
        public void write(long position, byte[] source, int offset, int length) throws IOException {
            synchronized (SimulatedDisk.this) {
                checkWritable();
                long limit = Math.min(Math.min(sizeBytes, capacity), quotaBytes);
                int accepted =
                        limit == Long.MAX_VALUE
                                ? length
                                : inode.current.fitting(
                                        position, length, (limit - used()) / SECTOR);
                boolean fails = operations >= failAt;
                if (fails) {
                    accepted = Math.min(accepted, length / 2);
                }
                keep(
                        new Change(
                                position,
                                Arrays.copyOfRange(source, offset, offset + accepted),
                                0));
                step("write");
                if (accepted < length) {
                    throw noRoom(name, limit == quotaBytes);
                }
            }
        }

        private void keep(Change change) {
            inode.current.apply(change);
            inode.changes.add(change);
            inode.modified = ++clockMillis;
        }

        @Override
        public void truncate(long size) throws IOException {
            synchronized (SimulatedDisk.this) {
                checkWritable();
                step("truncate");

                keep(new Change(0, null, size));
            }
        }

        @Override
        public long size() throws IOException {
            synchronized (SimulatedDisk.this) {
                check();
                return inode.current.size;
            }
        }

        @Override
        public void sync() throws IOException {
            synchronized (SimulatedDisk.this) {
                check();
                step("sync");
                syncs++;
                for (Change change : inode.changes) {
                    inode.durable.apply(change);
                }
                inode.changes.clear();
            }
        }

        @Override
        public void close() {
            closed = true;
        }
    }
}
