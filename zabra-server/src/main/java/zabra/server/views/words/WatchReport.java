package zabra.server.views.words;

import java.util.List;
import java.util.Map;
import zabra.protocol.Printable;
import zabra.server.telemetry.status.ServerStatus;
import zabra.tree.watch.WatchSummary;

/** The watches: {@code wchs}, {@code wchc}, {@code wchp}. */
final class WatchReport {
    private WatchReport() {}

    static String summary(WatchSummary all) {
        return all.connections()
                + " connections watching "
                + all.paths()
                + " paths\nTotal watches:"
                + all.watches()
                + "\n";
    }

    static String bySession(Map<Long, List<String>> pathsBySession) {
        StringBuilder out = new StringBuilder(1000);
        for (Map.Entry<Long, List<String>> entry : pathsBySession.entrySet()) {
            out.append("0x").append(Long.toHexString(entry.getKey())).append('\n');
            for (String path : entry.getValue()) {
                out.append('\t').append(Printable.line(path)).append('\n');
            }
        }
        return out.append('\n').toString();
    }

    /** Builds no map of all paths, because the JVM would pause to copy its many objects. */
    static String byPath(ServerStatus status) {
        StringBuilder out = new StringBuilder(1000);
        status.forEachWatchedPath((path, sessions) -> {
            out.append(Printable.line(path)).append('\n');
            for (long session : sessions) {
                out.append("\t0x").append(Long.toHexString(session)).append('\n');
            }
        });
        return out.append('\n').toString();
    }
}
