package zabra.tools.backup;

import java.io.IOException;
import java.nio.ByteBuffer;

/** A store with room for a number of objects. */
record SmallStore(ObjectStore store, int objectsMax) implements ObjectStore {
    @Override
    public void put(String key, ByteBuffer bytes) throws IOException {
        if (list("").size() >= objectsMax) {
            throw new IOException("full");
        }
        store.put(key, bytes);
    }

    @Override
    public void scanSizes(String prefix, Visitor<Entry> visitor) throws IOException {
        store.scanSizes(prefix, visitor);
    }

    @Override
    public boolean exists(String key) throws IOException {
        return store.exists(key);
    }

    @Override
    public byte[] get(String key) throws IOException {
        return store.get(key);
    }

    @Override
    public void delete(String key) throws IOException {
        store.delete(key);
    }

    @Override
    public String describe(String key) {
        return store.describe(key);
    }
}
