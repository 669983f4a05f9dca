package zabra.server.data;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import zabra.storage.DelegatingDisk;
import zabra.storage.Disk;
import zabra.storage.DiskFile;

/**
 * Reads files at a limited rate. It drops them from the page cache first, because the cache would
 * hide damage on the device.
 */
final class PacedDisk extends DelegatingDisk {
    private final long bytesPerSecond;
    private final LongConsumer pause;

    /**
     * @param pause waits for so many nanoseconds
     */
    PacedDisk(Disk disk, long bytesPerSecond, LongConsumer pause) {
        super(disk);
        this.bytesPerSecond = bytesPerSecond;
        this.pause = pause;
    }

    @Override
    public DiskFile openForRead(String name) throws IOException {
        long size = size(name);
        DiskFile file = super.openForRead(name);
        file.forget(0, size);
        return new DiskFile() {
            @Override
            public int read(long position, byte[] target, int offset, int length)
                    throws IOException {
                int count = file.read(position, target, offset, length);
                pause.accept(TimeUnit.SECONDS.toNanos(Math.max(0, count)) / bytesPerSecond);
                return count;
            }

            @Override
            public void write(long position, byte[] source, int offset, int length)
                    throws IOException {
                file.write(position, source, offset, length);
            }

            @Override
            public void truncate(long length) throws IOException {
                file.truncate(length);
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
            public void close() throws IOException {
                file.forget(0, size);
                file.close();
            }
        };
    }
}
