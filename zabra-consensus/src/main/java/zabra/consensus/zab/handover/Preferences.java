package zabra.consensus.zab.handover;

import java.util.Map;
import java.util.TreeMap;
import zabra.protocol.quorum.LeaderPreference;

/**
 * This server's preference, and how long another server must follow it before it hands over for the
 * other's preference. Each such handover doubles the next wait for that server, so a server that
 * fails whenever it leads soon gets no more turns. Outlives the roles.
 */
public final class Preferences {
    /** The first wait for a preferred server, and the time between two rounds of probes. */
    public static final long STEADY_MILLIS = 60_000;

    private static final int DOUBLINGS_MAX = 6;
    private static final long FORGET_MILLIS = 24 * 60 * 60_000L;

    private record Turns(int count, long lastMillis) {}

    private final Server server;
    private LeaderPreference own;
    private boolean treeDiffers;
    private boolean changed;
    private final Map<Long, Turns> turns = new TreeMap<>();

    public Preferences(Server server, LeaderPreference own) {
        this.server = server;
        this.own = own;
    }

    public LeaderPreference own() {
        return treeDiffers ? LeaderPreference.LAST_RESORT : own;
    }

    /** A server with a wrong tree is the last resort. Returns whether that has changed. */
    public boolean setTreeDiffers(boolean differs) {
        boolean isNews = differs != treeDiffers;
        treeDiffers = differs;
        changed |= isNews;
        return isNews;
    }

    /** Returns false if this server has that preference already. */
    public boolean change(LeaderPreference next) {
        boolean differs = next != own;
        own = next;
        changed |= differs;
        return differs;
    }

    /** Whether the preference has changed since the start. */
    public boolean hasChanged() {
        return changed;
    }

    /** A leader has handed over to that server because of its preference. */
    public void countTurn(long sid) {
        turns.put(sid, new Turns(Math.min(doublings(sid) + 1, DOUBLINGS_MAX), server.now()));
    }

    /** A normal server only replaces a last resort, which should not lead for long. */
    long waitMillis(long sid, LeaderPreference preference) {
        long first = preference == LeaderPreference.PREFERRED ? STEADY_MILLIS : server.ticks(1);
        return first << doublings(sid);
    }

    private int doublings(long sid) {
        Turns past = turns.get(sid);
        return past == null || server.now() - past.lastMillis() > FORGET_MILLIS ? 0 : past.count();
    }
}
