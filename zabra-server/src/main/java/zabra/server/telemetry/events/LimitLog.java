package zabra.server.telemetry.events;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import zabra.network.client.RareLine;
import zabra.peer.limits.Limit;
import zabra.peer.port.Clock;
import zabra.peer.read.ReplySizes;
import zabra.protocol.text.Sizes;
import zabra.server.run.Loggers;

/** Counts how often clients reach each limit, and logs it without flooding the log. Any thread. */
public final class LimitLog {
    private static final Logger LOG = Loggers.of(LimitLog.class);
    private static final String MORE_MEMORY = "give this server more memory";

    private final Map<Limit, RareLine> lines = new EnumMap<>(Limit.class);
    private final Map<Limit, LongAdder> counts = new EnumMap<>(Limit.class);
    private final RareLine fullLine;
    private final RareLine roomLine;

    LimitLog(Clock clock) {
        for (Limit limit : Limit.values()) {
            lines.put(limit, new RareLine(clock::monotonicMillis));
            counts.put(limit, new LongAdder());
        }
        fullLine = new RareLine(clock::monotonicMillis);
        roomLine = new RareLine(clock::monotonicMillis);
    }

    public long count(Limit limit) {
        return counts.get(limit).sum();
    }

    void reached(Limit limit, String remoteAddress) {
        counts.get(limit).increment();
        lines.get(limit).write(more -> LOG.warn(message(limit) + "{}", remoteAddress, more));
    }

    private static String message(Limit limit) {
        return switch (limit) {
            case REPLY_SIZE ->
                    "Refusing a read of {}: its reply does not fit into the memory budget. Read"
                            + " less at a time, or "
                            + MORE_MEMORY;
            case REQUEST_SIZE ->
                    "Closing the connection of {}: its request is too long for the free memory."
                            + " Write less at a time, or "
                            + MORE_MEMORY;
            case MULTI_READ ->
                    "Refusing a multiRead of {}: it exceeds multiRead.maxOps or"
                            + " multiRead.maxResponseBytes, or it has Keeper's form and would visit"
                            + " more than "
                            + ReplySizes.KEEPER_VISITS_MAX
                            + " znodes. A larger multiRead.maxOps raises that limit";
            case WATCHES ->
                    "Refusing a watch of {}: watches have reached their part of the memory budget."
                            + " Set fewer, or "
                            + MORE_MEMORY;
            case WATCHER ->
                    "Closing the connection of {}: the memory budget has no room for the watches"
                        + " that it restores, or for its watches on paths that do not exist. Its"
                        + " session expires unless a server has room for them. Set fewer, or "
                            + MORE_MEMORY;
            case IDENTITIES ->
                    "Refusing an authentication of {}: its identities exceed memory.identityBytes,"
                            + " or those of all clients their part of the memory budget";
            case CONNECTIONS ->
                    "Closing the connection of {}: connections have reached their part of the"
                            + " memory budget. Open fewer, or "
                            + MORE_MEMORY;
            case SESSIONS ->
                    "Refusing a new session of {}: sessions have reached their part of the memory"
                            + " budget. Close unused ones, or "
                            + MORE_MEMORY;
            case FORWARDED ->
                    "Refusing a write that server {} forwarded: too many large ones wait here."
                            + " Lower globalOutstandingLimit there, or "
                            + MORE_MEMORY;
            case STALLED_READER ->
                    "Closing the connection of {}: it does not read its replies, and their memory"
                            + " is needed";
            case STALLED_SENDER ->
                    "Closing the connection of {}: it stopped in the middle of a large request, and"
                            + " others wait for the memory";
            case EVENTS ->
                    "Closing the connection of {}: it reads its watch events too slowly, and they"
                            + " have filled the memory budget";
            case HELD_EVENTS ->
                    "Closing the connection of {}: the access rules on trial refuse its watch"
                            + " events, and there is no room to keep them. Run zabra access";
        };
    }

    void storeFull(boolean full, long bytes, long bytesMax) {
        if (full) {
            fullLine.write(more ->
                    LOG.warn(
                            "The heap is nearly full: znodes, sessions, connections and the watches"
                                + " of this or another server take {} of the {} that the memory"
                                + " budget has for them. While this server leads or stands alone,"
                                + " it refuses creates and larger data (SystemError). Delete data,"
                                + " or {}{}",
                            Sizes.text(bytes),
                            Sizes.text(bytesMax),
                            MORE_MEMORY,
                            more));
        } else {
            roomLine.write(more ->
                    LOG.warn(
                            "The heap has room again: {} of {}{}",
                            Sizes.text(bytes),
                            Sizes.text(bytesMax),
                            more));
        }
    }
}
