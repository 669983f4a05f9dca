package zabra.server.config;

import java.time.Duration;

/**
 * The check of snapshots and logs in the background.
 *
 * @param interval the pause before each pass; zero for no regular passes ({@code scrub.interval})
 * @param bytesPerSecond the most that it reads; positive ({@code scrub.bytesPerSecond})
 */
public record ScrubConfig(Duration interval, long bytesPerSecond) {
    public static final ScrubConfig DEFAULT = StorageKeys.scrub(new Settings());
}
