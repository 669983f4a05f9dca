package zabra.mutation;

import java.util.List;
import java.util.stream.Stream;
import org.pitest.util.Glob;

/** The code that gets a score. A class belongs to the first part that names it. */
enum Part {
    CONSENSUS("zabra.consensus.*"),
    SESSIONS(
            "zabra.tree.session.*",
            "zabra.peer.replica.*Session*",
            "zabra.peer.replica.Handshakes*",
            "zabra.peer.replica.LeaseWatch"),
    REPLICA("zabra.peer.replica.*"),
    LOG(
            "zabra.peer.durable.*",
            "zabra.storage.TxnLog*",
            "zabra.storage.Log*",
            "zabra.storage.LastWrite",
            "zabra.storage.Recovery*",
            "zabra.storage.EpochFiles*");

    private final String[] classes;

    Part(String... classes) {
        this.classes = classes;
    }

    static Part of(String className) {
        return Stream.of(values())
                .filter(part -> matches(List.of(part.classes), className))
                .findFirst()
                .orElseThrow();
    }

    /** The patterns of all parts. */
    static List<String> allClasses() {
        return Stream.of(values()).flatMap(part -> Stream.of(part.classes)).toList();
    }

    static boolean matches(List<String> patterns, String className) {
        return patterns.stream().anyMatch(pattern -> new Glob(pattern).matches(className));
    }
}
