package zabra.cli.crash;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;

/** An open file or directory of a {@link DiskTree}. No other process holds a lock. */
final class SimulatedChannel extends FileChannel {
    private final DiskTree tree;
    private final int node;
    private final Path path;
    private long position;

    SimulatedChannel(DiskTree tree, int node, Path path) {
        this.tree = tree;
        this.node = node;
        this.path = path;
    }

    @Override
    public int read(ByteBuffer target, long at) throws IOException {
        if (at >= size()) {
            return -1;
        }
        byte[] bytes = new byte[(int) Math.min(target.remaining(), size() - at)];
        tree.read(node, at, bytes);
        target.put(bytes);
        return bytes.length;
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        int count = read(target, position);
        position += Math.max(0, count);
        return count;
    }

    @Override
    public int write(ByteBuffer source, long at) throws IOException {
        byte[] bytes = new byte[source.remaining()];
        source.get(bytes);
        tree.write(node, at, bytes, "write " + path);
        return bytes.length;
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        int count = write(source, position);
        position += count;
        return count;
    }

    @Override
    public FileChannel truncate(long size) throws IOException {
        if (size < size()) {
            tree.truncate(node, size, "truncate " + path);
        }
        return this;
    }

    @Override
    public void force(boolean metadata) throws IOException {
        tree.sync(node, "sync " + path);
    }

    @Override
    public long size() throws IOException {
        return tree.size(node);
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public FileChannel position(long next) {
        position = next;
        return this;
    }

    @Override
    public FileLock tryLock(long at, long size, boolean shared) {
        return new FileLock(this, at, size, shared) {
            @Override
            public boolean isValid() {
                return isOpen();
            }

            @Override
            public void release() {}
        };
    }

    @Override
    public FileLock lock(long at, long size, boolean shared) {
        throw new UnsupportedOperationException("this call is not simulated");
    }

    @Override
    public long read(ByteBuffer[] targets, int offset, int length) {
        throw new UnsupportedOperationException("this call is not simulated");
    }

    @Override
    public long write(ByteBuffer[] sources, int offset, int length) {
        throw new UnsupportedOperationException("this call is not simulated");
    }

    @Override
    public long transferTo(long at, long count, WritableByteChannel target) {
        throw new UnsupportedOperationException("this call is not simulated");
    }

    @Override
    public long transferFrom(ReadableByteChannel source, long at, long count) {
        throw new UnsupportedOperationException("this call is not simulated");
    }

    @Override
    public MappedByteBuffer map(MapMode mode, long at, long size) {
        throw new UnsupportedOperationException("this call is not simulated");
    }

    @Override
    protected void implCloseChannel() {}
}
