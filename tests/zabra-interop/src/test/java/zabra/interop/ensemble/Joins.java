package zabra.interop.ensemble;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.interop.server.ServerKind.REFERENCE;
import static zabra.interop.server.ServerKind.ZABRA;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import zabra.cli.InProcess;
import zabra.interop.server.Await;
import zabra.interop.server.ServerKind;
import zabra.interop.server.ServerOptions;

/**
 * Lets servers join an ensemble under load, and counts their attempts in their logs. Only a
 * ZooKeeper under a leader of ZooKeeper may need more than one. Owned by one thread.
 */
final class Joins implements AutoCloseable {
    /** A server that has tried so often stays out, and the clients stop to let it in. */
    private static final int ATTEMPTS_MAX = 10;

    /** A join has succeeded when a client has made so many steps on that server. */
    private static final int STEPS = 20;

    private final Ensemble ensemble;
    private final Load load;
    private final List<Join> joins = new ArrayList<>();

    /** The ZooKeepers that needed several attempts under a leader of ZooKeeper. */
    private final List<Member> shaken = new ArrayList<>();

    private boolean paused;
    private String stage = "";

    /**
     * One server's way into the ensemble.
     *
     * @param stage empty, or what {@link Joins#name} has said
     * @param remark empty, or what was special
     */
    record Join(
            String stage,
            ServerKind joiner,
            ServerKind leader,
            int attempts,
            List<LogSince.CatchUp> catchUps,
            String remark) {
        boolean keepsThePromise() {
            return attempts == 1 || (joiner == REFERENCE && leader == REFERENCE);
        }

        private String pair() {
            return stage + product(joiner) + " joins " + product(leader);
        }

        private static String product(ServerKind kind) {
            return kind == ZABRA ? "Zabra" : "ZooKeeper";
        }

        @Override
        public String toString() {
            return attempts + (remark.isEmpty() ? "" : " (" + remark + ")");
        }
    }

    /** Starts the load. The ensemble ends with this. */
    Joins(Ensemble ensemble) throws Exception {
        this.ensemble = ensemble;
        try {
            load = new Load(ensemble, Pace.RESTLESS);
            awaitWork();
        } catch (Exception | AssertionError e) {
            ensemble.close();
            throw e;
        }
    }

    /** ZooKeepers of this release log their joins, and busy cores cause no election. */
    static ServerOptions options(String release) {
        return Ensemble.quick()
                .with("initLimit", "40")
                .with("syncLimit", "40")
                .with("failover.timeoutMs", "20000")
                .with("snapCount", System.getProperty("interop.snapCount", "2000"))
                .withVersion(release)
                .withProperty("interop.child.log", "INFO")
                .withProperty("zookeeper.jmx.log4j.disable", "true");
    }

    Ensemble ensemble() {
        return ensemble;
    }

    /** The result shows the joins from now on under this name. */
    void name(String next) {
        stage = next + ": ";
    }

    /** Replaces all servers in the manual's order: observers, followers, and the leader last. */
    void replaceAll(ServerKind next) {
        Member leader = ensemble.leader();
        for (String mode : List.of("observer", "follower")) {
            for (Member member : ensemble.members()) {
                if (member.kind() != next && member.mode().equals(mode)) {
                    replace(member, next);
                }
            }
        }
        replace(leader, next);
    }

    /** Stops a server, lets it miss some writes, and starts that product in its place. */
    void replace(Member member, ServerKind next) {
        if (member.equals(ensemble.leader())) {
            elect(member::stop);
        } else {
            member.stop();
        }
        member.become(next);
        join(List.of(member));
    }

    /**
     * Causes an election, and waits for its end. A server may turn to a candidate that never leads.
     * So only those attempts count in which a leader has begun to bring a ZooKeeper up to date.
     */
    void elect(Runnable cause) {
        List<LogSince> logs = ensemble.members().stream().map(LogSince::now).toList();
        cause.run();
        running().forEach(member -> member.awaitServing(Ensemble.PATIENCE));
        awaitWork();
        Member leader = ensemble.leader();
        for (LogSince log : logs) {
            Member member = log.member();
            if (member.isAlive() && member.kind() == REFERENCE && !member.equals(leader)) {
                List<LogSince.CatchUp> catchUps = log.catchUps();
                joins.add(
                        new Join(
                                stage,
                                REFERENCE,
                                leader.kind(),
                                catchUps.size(),
                                catchUps,
                                "election"));
            }
        }
    }

    /** Lets these servers miss some writes, starts them, and waits until clients work on them. */
    List<Join> join(List<Member> joiners) {
        awaitWork();
        Member leader = ensemble.leader();
        List<LogSince> others = running().stream().map(LogSince::now).toList();
        List<LogSince> logs = joiners.stream().map(LogSince::now).toList();
        Map<Member, String> remarks = new HashMap<>();
        joiners.forEach(ensemble::start);
        for (LogSince log : logs) {
            remarks.put(log.member(), awaitJoin(log));
        }
        List<Join> made = new ArrayList<>();
        for (LogSince log : logs) {
            made.add(record(log, leader, remarks.getOrDefault(log.member(), "")));
        }
        for (LogSince log : others) {
            assertThat(log.wasElected()).as("a join causes an election: %s", this).isFalse();
            if (log.attempts() > 0) {
                // Its first attempt was the one before.
                int attempts = 1 + log.attempts();
                ServerKind kind = log.member().kind();
                joins.add(
                        new Join(
                                stage,
                                kind,
                                leader.kind(),
                                attempts,
                                log.catchUps(),
                                "dropped out"));
            }
        }
        return made;
    }

    /** Counts the attempts in that log as one join. */
    Join record(LogSince log, Member leader, String remark) {
        joins.add(
                new Join(
                        stage,
                        log.member().kind(),
                        leader.kind(),
                        log.attempts(),
                        log.catchUps(),
                        remark));
        if (log.attempts() > 1 && joins.getLast().keepsThePromise()) {
            shaken.add(log.member());
        }
        return joins.getLast();
    }

    /** Returns the remark. */
    private String awaitJoin(LogSince log) {
        Member member = log.member();
        if (member.kind() == ZABRA) {
            log.expectOpened();
        }
        if (paused) {
            member.awaitServing(Ensemble.PATIENCE);
            return "no writes";
        }
        long enough = load.done(member) + STEPS;
        Await.until(
                member + " joins, or has tried often",
                Ensemble.PATIENCE,
                Duration.ofMillis(100),
                () -> {
                    assertThat(member.isAlive())
                            .as(() -> member + " ended:\n" + member.log())
                            .isTrue();
                    load.expectNoViolation();
                    return load.done(member) >= enough || log.attempts() > ATTEMPTS_MAX;
                });
        if (load.done(member) >= enough) {
            return "";
        }
        paused = true;
        load.stop();
        member.awaitServing(Ensemble.PATIENCE);
        return "out until the writes paused";
    }

    /** Waits until the clients of all running servers have done some more. */
    void awaitWork() {
        if (!paused) {
            load.awaitProgress(running(), STEPS, "the time after [" + this + "]");
        }
    }

    private List<Member> running() {
        return ensemble.members().stream().filter(Member::isAlive).toList();
    }

    /** How many joins there were of that product to a leader of that product, without elections. */
    long count(ServerKind joiner, ServerKind leader) {
        return joins.stream()
                .filter(join -> join.joiner() == joiner && join.leader() == leader)
                .filter(join -> !"election".equals(join.remark()))
                .count();
    }

    /**
     * Ends the load, and checks that no acknowledged write is lost, that all trees are equal, that
     * Zabra opens each directory with the same tree, and that each join kept the promise.
     */
    void check() throws Exception {
        restartAfterOwnFaults();
        load.check();
        Map<String, Trees.Node> tree = Trees.of(ensemble.leader().port());
        ensemble.members().forEach(Member::kill);
        List<LogSince> logs = ensemble.members().stream().map(LogSince::now).toList();
        for (Member member : ensemble.members()) {
            member.become(ZABRA);
            ensemble.start(member);
        }
        logs.forEach(LogSince::expectOpened);
        ensemble.awaitAll();
        for (Member member : ensemble.members()) {
            Trees.expectEqual("the last tree", tree, member.toString(), Trees.of(member.port()));
        }
        ensemble.members().forEach(Member::kill);
        List<String> problems = new ArrayList<>();
        if (!joins.stream().allMatch(Join::keepsThePromise)) {
            problems.add("not each first attempt succeeded: " + this);
        }
        for (Member member : ensemble.members()) {
            for (String finding : verify(member)) {
                problems.add("zabra verify: " + finding);
            }
        }
        if (!problems.isEmpty()) {
            throw new AssertionError(String.join("; ", problems));
        }
    }

    /**
     * After failed joins to a leader of its own release, ZooKeeper 3.6.3 has left a sync without an
     * answer. A new process also shows which tree ZooKeeper reads from the repeated transactions.
     */
    private void restartAfterOwnFaults() {
        load.stop();
        for (Member member : shaken) {
            member.stop();
            ensemble.start(member);
            member.awaitServing(Ensemble.PATIENCE);
        }
    }

    /** What {@code zabra verify} finds. It reads all logs, and a start only the newest. */
    private static List<String> verify(Member member) {
        InProcess result = InProcess.run(List.of("verify", member.data().toString()));
        if (result.code() == 0) {
            return List.of();
        }
        // ZooKeeper keeps its old logs when it gets a snapshot, so its history does have a gap.
        boolean hasGap = new LogSince(member, 0).catchUps().contains(LogSince.CatchUp.SNAPSHOT);
        return Stream.of(result.output().strip().replace('\n', ' ').split("; "))
                .filter(each -> !(hasGap && each.contains(" between them")))
                // ZooKeeper's leader may name a snapshot after the start of its epoch. The files
                // then cannot show that the log has the end of the previous epoch.
                .filter(each -> !each.contains("00000000 came between them"))
                // ZooKeeper writes a snapshot under its final name, so a stop can leave a part.
                .filter(each -> !each.matches(".*/snapshot\\.\\w+: .*the data ends early.*"))
                .toList();
    }

    /** The attempts of each join so far, by the products of the joiner and the leader. */
    @Override
    public String toString() {
        return joins.stream()
                .map(Join::pair)
                .distinct()
                .map(pair ->
                        pair
                                + " "
                                + joins.stream().filter(join -> join.pair().equals(pair)).toList())
                .collect(Collectors.joining("; "));
    }

    /** What a test does with the ensemble. */
    interface Script {
        void run(Joins joins) throws Exception;
    }

    /** Runs the script and {@link #check}, and prints one line with the result, good or bad. */
    static void run(String release, Callable<Ensemble> start, Script script) throws Exception {
        Object attempts = "no join";
        try (Joins joins = new Joins(start.call())) {
            attempts = joins;
            script.run(joins);
            joins.check();
            System.out.println("release " + release + " passed: " + attempts);
        } catch (Exception | AssertionError e) {
            String why = e.toString().lines().findFirst().orElse("");
            System.out.println("release " + release + " FAILED: " + attempts + "; " + why);
            throw e;
        }
    }

    @Override
    public void close() {
        load.close();
        ensemble.close();
    }
}
