package zabra.interop.aging;

import java.util.OptionalLong;

/** What is sampled of a process, and by how much it may rise. */
enum Quantity {
    HEAP("heap after a collection, KiB", OptionalLong.of(512)),
    NATIVE("native memory, KiB", OptionalLong.of(8192)),
    THREADS("threads", OptionalLong.of(3)),
    OPEN_FILES("open files", OptionalLong.of(5)),
    FILES("files on disk", OptionalLong.of(6)),
    DISK("size on disk, KiB", OptionalLong.of(4096)),
    /** Only reported, because it depends on the machine's other work. */
    LATENCY("median latency of a write, µs", OptionalLong.empty());

    private final String label;
    private final OptionalLong allowedRise;

    Quantity(String label, OptionalLong allowedRise) {
        this.label = label;
        this.allowedRise = allowedRise;
    }

    String label() {
        return label;
    }

    OptionalLong allowedRise() {
        return allowedRise;
    }
}
