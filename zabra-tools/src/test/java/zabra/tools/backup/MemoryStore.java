package zabra.tools.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.NavigableMap;
import java.util.TreeMap;

/** A store that lets a test act before each step. A listing fetches one key at a time. */
final class MemoryStore implements ObjectStore {
    interface Hook {
        void before(String step, String key) throws IOException;
    }

    final NavigableMap<String, byte[]> objects;
    Hook hook = (_, _) -> {};

    /** Two stores with one map are two processes. */
    MemoryStore(NavigableMap<String, byte[]> objects) {
        this.objects = objects;
    }

    MemoryStore copy() {
        return new MemoryStore(new TreeMap<>(objects));
    }

    @Override
    public void scanSizes(String prefix, Visitor<Entry> visitor) throws IOException {
        String after = prefix;
        while (true) {
            hook.before("list", after);
            String key = objects.higherKey(after);
            if (key == null || !key.startsWith(prefix)) {
                return;
            }
            visitor.visit(new Entry(key, objects.get(key).length));
            after = key;
        }
    }

    @Override
    public void put(String key, ByteBuffer bytes) throws IOException {
        hook.before("put", key);
        byte[] content = new byte[bytes.remaining()];
        bytes.get(content);
        objects.put(key, content);
    }

    @Override
    public boolean exists(String key) {
        return objects.containsKey(key);
    }

    @Override
    public byte[] get(String key) throws IOException {
        hook.before("get", key);
        if (!exists(key)) {
            throw new NoSuchFileException(key);
        }
        return objects.get(key);
    }

    @Override
    public void delete(String key) throws IOException {
        hook.before("delete", key);
        objects.remove(key);
    }

    @Override
    public String describe(String key) {
        return key;
    }
}
