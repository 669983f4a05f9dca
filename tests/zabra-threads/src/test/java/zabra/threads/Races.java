package zabra.threads;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import zabra.peer.connection.AccountRace;
import zabra.peer.connection.LeaseRace;

/** The list of races. */
final class Races {
    private Races() {}

    /** Those of every build. Each costs half a second before its first run. */
    static List<Named<Supplier<Race>>> essential() {
        return List.of(
                race(
                        "a message comes while the replica falls asleep",
                        () -> new HandOverRace().withReplica().withSender(1)),
                race(
                        "two threads help",
                        () -> new HandOverRace().asleep().withHelper(1).withHelper(1)),
                race("replies come while the lane wakes up", MailboxRace::ofReplies),
                race("a watched znode changes during a read", WatchRace::new),
                race("work comes while the log thread falls asleep", LogQueueRace::new),
                race("the replica catches up with a link", LinkRace::new));
    }

    private static List<Named<Supplier<Race>>> others() {
        return List.of(
                race(
                        "a thread helps while the replica falls asleep",
                        () -> new HandOverRace().withReplica().withHelper(1)),
                race(
                        "the replica is woken while a thread helps",
                        () ->
                                new HandOverRace()
                                        .asleep()
                                        .withHelper(1)
                                        .withSender(1)
                                        .withReplica()),
                race(
                        "two threads fill the inbox while it is emptied",
                        () -> new HandOverRace().asleep().insideWork().withHelper(2).withSender(2)),
                race("tasks come while the lane wakes up", MailboxRace::ofTasks),
                race("a reader meets the writer", () -> new TreeLockRace(false)),
                race("a reader meets the writer in the long wait", () -> new TreeLockRace(true)),
                race("the log thread stops after a flush", LogStopRace::new),
                race("memory is freed while a claim asks", AccountRace::asking),
                race("memory is freed while a claim leaves", AccountRace::leaving),
                race("the lease is renewed while a lane asks", LeaseRace::new),
                race("equal pieces are made and released", PiecesRace::new),
                race("two lanes hear a session", HeardRace::new),
                race("two lanes extend a session", ExtendedRace::new),
                race("a lane hears a session that is due", AllowanceRace::new),
                race("a minimum is read during a reset", StatsRace::ofDistribution),
                race("a lane's sizes are read during a reset", StatsRace::ofLane),
                race("a connection's latency is read during a reset", StatsRace::ofConnection));
    }

    static Stream<Named<Supplier<Race>>> all() {
        return Stream.concat(essential().stream(), others().stream());
    }

    /** Those in which the product or its queues write without a full fence. */
    static List<Named<Supplier<Race>>> withWeakWrites() {
        return List.of(
                race("the inbox", () -> new HandOverRace().withReplica().withHelper(1)),
                race("a mailbox", MailboxRace::ofReplies),
                race("the time when a session was heard", HeardRace::new));
    }

    private static Named<Supplier<Race>> race(String name, Supplier<Race> races) {
        return Named.of(name, races);
    }
}
