package zabra.admin.reports;

import java.util.List;
import java.util.Map;

/** One server's parts of a bug report. They have no secret and no data of a znode. */
public interface Diagnostics {

    /** The keys that were set at the start, and the JVM with its flags. */
    record Settings(List<Setting> settings, List<String> jvmFlags, Map<String, String> runtime) {}

    record Setting(String key, String value, String origin) {}

    /** The metrics in the format of {@code mntr}, or a thread dump. */
    record Text(String text) {}

    /** {@code problems} says what the list lacks. */
    record FileList(List<StoredFile> files, List<String> problems) {}

    /** {@code modified} is in milliseconds since 1970. */
    record StoredFile(String path, long bytes, long modified) {}
}
