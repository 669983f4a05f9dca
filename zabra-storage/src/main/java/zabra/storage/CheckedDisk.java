package zabra.storage;

import java.io.IOException;

/**
 * A directory whose files ask {@link DiskRoom} before they grow. After a lack of room, the room is
 * made, and the creation or the write is repeated. A failed sync is never repeated.
 */
final class CheckedDisk extends DelegatingDisk {

    /** What is written here. */
    enum Kind {
        LOG,
        /** Clients wait for these files, as they wait for the log. */
        SMALL,
        /** Snapshots, received states and saved copies. They give way to the other kinds. */
        LARGE
    }

    private final DiskRoom room;
    private final Volume volume;
    private final Disk disk;
    private final Kind kind;

    CheckedDisk(DiskRoom room, Volume volume, Disk disk, Kind kind) {
        super(disk);
        this.room = room;
        this.volume = volume;
        this.disk = disk;
        this.kind = kind;
    }

    @Override
    public DiskFile open(String name) throws IOException {
        return open(name, () -> disk.open(name));
    }

    @Override
    public DiskFile openClosedToOthers(String name) throws IOException {
        return open(name, () -> disk.openClosedToOthers(name));
    }

    private DiskFile open(String name, DiskCall<DiskFile> opening) throws IOException {
        // The name of a new file needs room, too.
        long step = volume.stepBytes();
        room.beforeGrowth(volume, step, kind);
        if (kind == Kind.LOG) {
            room.keepSpareFiles();
        }
        File file = new File(name, room.withRoom(volume, kind, opening), step);
        volume.opened(file);
        return file;
    }

    /** A file that is written from its beginning. Only writes take room, because it is sparse. */
    final class File implements DiskFile {

        private final String name;
        private final DiskFile file;
        private long checkedTo;
        private volatile long writtenBytes;
        private volatile boolean emptied;
        private boolean closed;

        private File(String name, DiskFile file, long checkedTo) {
            this.name = name;
            this.file = file;
            this.checkedTo = checkedTo;
        }

        String name() {
            return name;
        }

        boolean isLarge() {
            return kind == Kind.LARGE;
        }

        long writtenBytes() {
            return writtenBytes;
        }

        /**
         * Takes the room of an unfinished file. The writer of the file then fails. Any thread.
         *
         * @return whether the file had bytes
         */
        synchronized boolean giveWay() throws IOException {
            if (closed || emptied || file.size() == 0) {
                return false;
            }
            emptied = true;
            file.truncate(0);
            writtenBytes = 0;
            return true;
        }

        private void refuseEmptied() throws NoRoomException {
            if (emptied) {
                throw new NoRoomException(
                        describe(name) + ": No space left on device, and the log needs the room",
                        false,
                        null);
            }
        }

        private void grow(long end, DiskCall<Boolean> write) throws IOException {
            refuseEmptied();
            if (end > checkedTo) {
                long step = volume.stepBytes();
                room.beforeGrowth(volume, end + step - checkedTo, kind);
                checkedTo = end + step;
            }
            try {
                room.withRoom(volume, kind, write);
            } catch (NoRoomException e) {
                if (isLarge()) {
                    // The log must not have to wait until the caller deletes this file.
                    giveWay();
                }
                throw e;
            }
            if (end > writtenBytes) {
                setWrittenBytes(end);
            }
        }

        private void setWrittenBytes(long bytes) {
            if (kind == Kind.LOG) {
                volume.logged(bytes - writtenBytes);
            }
            writtenBytes = bytes;
        }

        @Override
        public void write(long position, byte[] source, int offset, int length) throws IOException {
            grow(
                    position + length,
                    () -> {
                        file.write(position, source, offset, length);
                        return true;
                    });
        }

        @Override
        public void zero(long from, long to) throws IOException {
            grow(
                    to,
                    () -> {
                        file.zero(from, to);
                        return true;
                    });
        }

        @Override
        public int read(long position, byte[] target, int offset, int length) throws IOException {
            return file.read(position, target, offset, length);
        }

        /** A longer file needs a block for its last byte. */
        @Override
        public void truncate(long size) throws IOException {
            room.withRoom(
                    volume,
                    kind,
                    () -> {
                        file.truncate(size);
                        return true;
                    });
            setWrittenBytes(Math.min(writtenBytes, size));
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public void sync() throws IOException {
            file.sync();
        }

        @Override
        public void forget(long from, long to) {
            file.forget(from, to);
        }

        /** Fails for a file that has given way, so that nobody gives that file its final name. */
        @Override
        public synchronized void close() throws IOException {
            boolean first = !closed;
            closed = true;
            volume.closed(this);
            file.close();
            if (first) {
                refuseEmptied();
            }
        }
    }
}
