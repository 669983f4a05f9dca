package zabra.server.views.words;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import zabra.server.config.ServerConfig;
import zabra.server.telemetry.status.ReportTooLargeException;
import zabra.server.telemetry.status.ServerStatus;

/** Answers four-letter words. Thread-safe. */
public final class FourLetterWords {
    /** ZooKeeper's default: requests, leader packets, sessions and bit 8. */
    private static final long TRACE_MASK_DEFAULT = 306;

    private final ServerStatus status;
    private final Supplier<ServerConfig> config;
    private final AtomicLong traceMask = new AtomicLong(TRACE_MASK_DEFAULT);

    public FourLetterWords(ServerStatus status, Supplier<ServerConfig> config) {
        this.status = status;
        this.config = config;
    }

    /** What {@code gtmk} reports and {@code stmk} sets. */
    public AtomicLong traceMask() {
        return traceMask;
    }

    /** Whether ZooKeeper has this word. */
    public static boolean exists(String text) {
        return Stream.of(FourLetterWord.values()).map(FourLetterWord::text).anyMatch(text::equals);
    }

    public boolean isWord(int word) {
        return FourLetterWord.of(word) != null;
    }

    /**
     * 8 for {@code stmk}, else 0. A word outside the whitelist is refused before its argument
     * comes.
     */
    public int argumentBytes(int word) {
        return FourLetterWord.of(word) == FourLetterWord.STMK
                        && config.get().words().allows(FourLetterWord.STMK.text())
                ? Long.BYTES
                : 0;
    }

    public boolean changes(int word) {
        return switch (known(word)) {
            case CRST, SRST, STMK -> true;
            default -> false;
        };
    }

    public String name(int word) {
        return known(word).text();
    }

    public byte[] answer(int word, long argument) {
        try {
            return text(known(word), argument).getBytes(StandardCharsets.UTF_8);
        } catch (ReportTooLargeException e) {
            return (e.getMessage() + "\n").getBytes(StandardCharsets.UTF_8);
        }
    }

    private static FourLetterWord known(int word) {
        FourLetterWord known = FourLetterWord.of(word);
        if (known == null) {
            throw new IllegalArgumentException("0x%08x is not a four-letter word".formatted(word));
        }
        return known;
    }

    private String text(FourLetterWord word, long argument) {
        if (!config.get().words().allows(word.text())) {
            return word.text() + " is not executed because it is not in the whitelist.\n";
        }
        if (!status.isServing() && !word.worksWhenNotServing()) {
            return "This ZooKeeper instance is not currently serving requests\n";
        }
        return switch (word) {
            case RUOK -> "imok";
            case ISRO -> isro();
            case CONF -> ServerReport.conf(status, config.get());
            case CONS -> ConnectionReport.cons(status);
            case CRST -> resetConnections();
            case SRST -> resetServer();
            case SRVR -> ServerReport.srvr(status);
            case STAT -> ServerReport.stat(status);
            case MNTR -> MonitorReport.mntr(status);
            case DIRS -> ServerReport.dirs(status);
            case DUMP -> DumpReport.dump(status);
            case ENVI -> ServerReport.envi(status);
            case HASH -> DumpReport.hash(status);
            case WCHS -> WatchReport.summary(status.watchSummary());
            case WCHC -> WatchReport.bySession(status.watchedPathsBySession());
            case WCHP -> WatchReport.byPath(status);
            case GTMK -> Long.toString(traceMask.get());
            case STMK -> {
                traceMask.set(argument);
                yield Long.toString(argument);
            }
            case TELNET_CLOSE -> "";
        };
    }

    private String isro() {
        if (!status.isServing()) {
            return "null";
        }
        return status.isReadOnly() ? "ro" : "rw";
    }

    private String resetConnections() {
        status.resetConnectionStatistics();
        return "Connection stats reset.\n";
    }

    private String resetServer() {
        status.resetStatistics();
        return "Server stats reset.\n";
    }
}
