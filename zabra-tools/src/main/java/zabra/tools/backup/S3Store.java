package zabra.tools.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import zabra.tools.s3.Bucket;
import zabra.tools.s3.Retries;
import zabra.tools.settings.WrongSettingException;

/** Keeps objects below a prefix of an S3 bucket. */
final class S3Store implements ObjectStore {
    private static final Pattern ADDRESS = Pattern.compile("s3://([\\w.-]+)((?:/[\\w.-]+)*)/?");

    private static final Set<String> ARCHIVE_CLASSES = Set.of("GLACIER", "DEEP_ARCHIVE");

    private final Bucket bucket;
    private final String folder;

    S3Store(String address, Map<String, String> environment, Retries retries) throws IOException {
        Matcher parts = ADDRESS.matcher(address);
        if (!parts.matches()) {
            throw new WrongSettingException(
                    address.replaceFirst("//.*@", "//***@")
                            + ": expected s3://BUCKET/PREFIX, with letters, digits and . _ - only");
        }
        bucket = Bucket.open(parts.group(1), environment, retries);
        folder = (parts.group(2) + "/").substring(1);
    }

    @Override
    public void scanSizes(String prefix, Visitor<Entry> visitor) throws IOException {
        SortedListing sorted = new SortedListing(describe(prefix), SortedListing.HELD, visitor);
        bucket.list(
                folder + prefix,
                (key, bytes, _) -> sorted.add(new Entry(key.substring(folder.length()), bytes)));
        sorted.finish();
    }

    /**
     * Reads one object of each archive class, because some stores can still return such objects.
     */
    @Override
    public Optional<String> findArchived(String series) throws IOException {
        Map<String, String> keyOfClass = new HashMap<>();
        bucket.list(
                folder + series + "/",
                (key, _, storageClass) -> {
                    if (ARCHIVE_CLASSES.contains(storageClass)) {
                        keyOfClass.put(storageClass, key);
                    }
                });
        for (Map.Entry<String, String> object : keyOfClass.entrySet()) {
            try {
                bucket.get(object.getValue());
            } catch (AccessDeniedException e) {
                return Optional.of(
                        "%s has the storage class %s, so no restore can read it. Remove the bucket's lifecycle rule that archives objects"
                                .formatted(bucket.describe(object.getValue()), object.getKey()));
            }
        }
        return Optional.empty();
    }

    @Override
    public void put(String key, ByteBuffer content) throws IOException {
        byte[] bytes = new byte[content.remaining()];
        content.get(bytes);
        bucket.put(folder + key, bytes);
    }

    @Override
    public boolean exists(String key) throws IOException {
        return list(key).contains(key);
    }

    @Override
    public byte[] get(String key) throws IOException {
        return bucket.get(folder + key);
    }

    @Override
    public void delete(String key) throws IOException {
        bucket.delete(folder + key);
    }

    @Override
    public String describe(String key) {
        return bucket.describe(folder + key);
    }
}
