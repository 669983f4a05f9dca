package zabra.interop.aging;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import zabra.cli.InProcess;
import zabra.interop.aging.Counts.Of;
import zabra.interop.ensemble.Ensemble;
import zabra.interop.ensemble.Member;
import zabra.interop.server.Await;
import zabra.interop.server.FourLetterWord;
import zabra.interop.server.ServerOptions;
import zabra.protocol.Zxid;

/** Does to a running ensemble what people and networks do over weeks. No server restarts. */
final class Operator {
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final Installation installation;
    private final Ensemble ensemble;
    private final Counts counts;
    private final Path rules;
    private final Map<Integer, Certificate> renewed = new HashMap<>();

    Operator(Installation installation, Counts counts, Path directory) {
        this.installation = installation;
        this.ensemble = installation.ensemble();
        this.counts = counts;
        this.rules = directory.resolve("access.rules");
    }

    /** Server 1 leads after each round, so that all samples see a server in the same role. */
    void round(int round) throws Exception {
        renewCertificates();
        moveLeader(2 + round % 2);
        // A full record would add a sawtooth of megabytes to the heap, so each round forgets it.
        await("the servers record the access", () -> succeed("access", "watch"));
        disturbLeader(round);
        changeLimits(round);
        changeRules(round);
        await("the record is forgotten", () -> succeed("access", "watch", "--forget"));
        monitor();
        if (ensemble.leader().id() == 1) {
            moveLeader(3 - round % 2);
        }
        moveLeader(1);
    }

    /** Server 1 keeps its certificate, because a renewal also drops the cache of TLS sessions. */
    private void renewCertificates() throws Exception {
        for (int id : List.of(2, 3)) {
            if (renewed.containsKey(id)) {
                Certificate wanted = renewed.get(id);
                await(
                        "server " + id + " shows its new certificate",
                        () -> installation.shownCertificate(id).equals(wanted));
                counts.add(Of.RENEWED_CERTIFICATES, 1);
            }
            renewed.put(id, installation.renewCertificate(id));
        }
    }

    private void moveLeader(int id) {
        long before = epoch();
        await("server " + id + " leads", () -> succeed("ensemble", "lead", Integer.toString(id)));
        countElection(before);
    }

    private void disturbLeader(int round) {
        long before = epoch();
        Member leader = ensemble.leader();
        switch (round % 3) {
            case 0 -> {
                leader.freeze();
                awaitSuccessor(leader);
                leader.thaw();
            }
            case 1 -> {
                installation.network().cutOff(List.of(leader.id()));
                awaitSuccessor(leader);
                installation.network().heal();
            }
            default -> installation.network().reset(leader.id());
        }
        await("the ensemble has a new epoch", () -> epoch() > before);
        countElection(before);
    }

    private void awaitSuccessor(Member old) {
        List<Member> others = ensemble.members().stream().filter(each -> each != old).toList();
        await(
                "another server replaces " + old,
                () -> others.stream().anyMatch(each -> each.mode().equals("leader")));
    }

    private void countElection(long epochBefore) {
        ensemble.awaitAll();
        counts.add(Of.ELECTIONS, epoch() > epochBefore ? 1 : 0);
    }

    private long epoch() {
        long[] zxid = new long[1];
        await(
                "the leader tells its zxid",
                () -> {
                    zxid[0] = Long.decode(FourLetterWord.zxid(ensemble.leader().port()));
                    return true;
                });
        return Zxid.epoch(zxid[0]);
    }

    /** The limits are too high to refuse a visitor, but the servers count for them. */
    private void changeLimits(int round) {
        String scope = round % 2 == 0 ? "--path=" + Visitors.ROOT : "--address=127.128.0.0/9";
        String perSession = round % 4 < 2 ? "--per-session" : "--ephemerals=100000";
        String name = "round-" + round;
        await(
                "the limit is set",
                () ->
                        succeed(
                                "limit",
                                "set",
                                name,
                                scope,
                                perSession,
                                "--requests=100000",
                                "--watches=100000"));
        String old = "round-" + (round - 1);
        await(
                "the old limit is removed",
                () ->
                        run("limit", "remove", old).code() == 0
                                || (succeed("limit") && !run("limit").output().contains(old)));
        counts.add(Of.CHANGED_LIMITS, 1);
    }

    private void changeRules(int round) throws IOException {
        Files.write(
                rules,
                List.of(
                        "protect " + Visitors.LOCKED,
                        "[round-" + round + "]",
                        "client sasl:reader" + round,
                        "subtree " + Visitors.LOCKED + " read"));
        await(
                "the rules are confirmed",
                () -> {
                    run("access", "apply", rules.toString());
                    return succeed("access", "confirm");
                });
        counts.add(Of.CHANGED_RULES, 1);
    }

    private void monitor() throws IOException {
        run("status");
        for (Member server : ensemble.members()) {
            URI page =
                    URI.create(
                            "http://127.0.0.1:"
                                    + installation.metricsPort(server.id())
                                    + "/metrics");
            try (InputStream in = page.toURL().openStream()) {
                in.transferTo(OutputStream.nullOutputStream());
            }
        }
    }

    private InProcess run(String... words) {
        List<String> all = new ArrayList<>(List.of(words));
        all.add("--server=127.0.0.1:" + ensemble.member(1).port());
        all.add("--auth=digest:" + ServerOptions.SUPER_AUTH);
        return InProcess.run(all);
    }

    /** Throws the command's output if it fails, which {@link #await} shows when it gives up. */
    private boolean succeed(String... words) throws IOException {
        InProcess command = run(words);
        if (command.code() != 0) {
            throw new IOException(List.of(words) + ": " + command.output());
        }
        return true;
    }

    /** Tries again, because a busy machine can cause an election at any moment. */
    static void await(String what, Callable<Boolean> condition) {
        Await.until(what, Ensemble.PATIENCE, PAUSE, condition);
    }
}
