package zabra.server.telemetry.events;

import java.util.List;
import java.util.TreeSet;
import zabra.admin.reports.TimelineEntry;
import zabra.consensus.quorum.Membership;
import zabra.consensus.zab.Role;
import zabra.peer.ensemble.MemberView;
import zabra.peer.load.RecentList;
import zabra.peer.port.Clock;

/**
 * The last elections, changes of members and similar events that this server has seen. Thread-safe.
 */
public final class Timeline {
    private final Clock clock;
    private final RecentList<TimelineEntry> entries = new RecentList<>(200);

    /** Replica thread. */
    private boolean serving;

    Timeline(Clock clock) {
        this.clock = clock;
    }

    public void add(String kind, String text) {
        entries.add(new TimelineEntry(clock.wallMillis(), kind, text));
    }

    /** The rounds of one election are one entry. */
    void changed(MemberView view, String why) {
        if (view.serving()) {
            add("leader", "Server " + view.leader() + " leads epoch " + view.epoch());
        } else if (serving && view.role() != Role.LOOKING) {
            // Without an election, the reason is still that of the last one.
            add("election", "The leader changes");
        } else if (serving) {
            add(
                    "election",
                    "An election begins" + (why == null || why.isEmpty() ? "" : ": " + why));
        }
        serving = view.serving();
    }

    void changed(Membership now) {
        add(
                "members",
                "The members are now "
                        + new TreeSet<>(now.members().keySet())
                        + ", and the voters "
                        + new TreeSet<>(now.quorums().voters()));
    }

    /** Newest first. */
    public List<TimelineEntry> entries() {
        return entries.entries();
    }
}
