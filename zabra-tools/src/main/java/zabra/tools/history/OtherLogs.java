package zabra.tools.history;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import zabra.admin.reports.ServerFacts.LogSpan;
import zabra.admin.survey.MemberStatus;
import zabra.admin.verdict.UndoReach;
import zabra.protocol.Zxid;
import zabra.storage.StoredHistory;
import zabra.tools.text.Dates;

/** Names the servers and the backups that have transactions which the files of a server lack. */
public final class OtherLogs {
    private OtherLogs() {}

    /** One line for each; none if the source is no server's directory. */
    public static List<String> lines(Source source, List<MemberStatus> servers, long nowMillis)
            throws IOException {
        if (source.directory().isEmpty()) {
            return List.of();
        }
        List<StoredHistory.Span> own = source.histories().getFirst().present().files().spans();
        List<String> lines = new ArrayList<>();
        for (MemberStatus server : servers) {
            if (server.serves()) {
                UndoReach.spans(server).reversed().stream()
                        .filter(span -> own.stream().noneMatch(has -> covers(has, span)))
                        .forEach(span -> lines.add(line(server, span, nowMillis)));
            }
            UndoReach.ofBackup(server, servers)
                    .filter(store ->
                            own.isEmpty()
                                    || nowMillis - store.millis() < own.getFirst().beginMillis())
                    .ifPresent(store ->
                            lines.add(
                                    "The store of %s reaches back to %s. Give that store with --from."
                                            .formatted(
                                                    store.source(),
                                                    Dates.ISO.text(nowMillis - store.millis()))));
        }
        return lines;
    }

    private static boolean covers(StoredHistory.Span own, LogSpan other) {
        return own.after() <= other.after() && other.last().orElse(Long.MAX_VALUE) <= own.last();
    }

    private static String line(MemberStatus server, LogSpan span, long nowMillis) {
        return "Server %s has the log after %s (a snapshot of %s) until %s. If the accident lies in that time, run the command there."
                .formatted(
                        server.name(),
                        Zxid.toString(span.after()),
                        Dates.ISO.text(nowMillis - span.beginAgeMillis()),
                        span.last().map(Zxid::toString).orElse("now"));
    }
}
