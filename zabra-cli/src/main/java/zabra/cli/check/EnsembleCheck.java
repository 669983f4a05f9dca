package zabra.cli.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import zabra.client.Sockets;
import zabra.consensus.quorum.Membership;

/** Looks at running servers: whether each of them can be stopped, replaced and started. */
final class EnsembleCheck {
    private static final long CATCH_UP_NANOS = 3_000_000_000L;
    private static final long PAUSE_NANOS = 100_000_000L;
    private static final long CLOCK_MILLIS = 5_000;
    private static final String HERE = "the ensemble";

    private final List<Target> targets;
    private final Optional<Membership> configured;
    private final boolean allMustServe;
    private List<Asked> servers = List.of();
    private Findings findings = new Findings();

    /** A server and what it said. */
    private record Asked(Target target, Answers answers) {
        OptionalLong sid() {
            return target.sid().isPresent() ? target.sid() : answers.sid();
        }

        /** For messages, at the begin of a sentence. */
        String name() {
            return sid().isPresent() ? "Server " + sid().getAsLong() : target.address() + "";
        }
    }

    /**
     * @param configured the members by the {@code zoo.cfg}; empty where there is none, or a server
     *     stands alone
     * @param allMustServe whether a server that does not serve is in the way by itself
     */
    EnsembleCheck(List<Target> targets, Optional<Membership> configured, boolean allMustServe) {
        this.targets = List.copyOf(targets);
        this.configured = configured;
        this.allMustServe = allMustServe;
    }

    /** Asks all of them, and adds what that comes to. */
    void check(Sockets sockets, Findings found) {
        findings = found;
        servers = new ArrayList<>();
        for (Target target : targets) {
            servers.add(new Asked(target, Answers.of(target.address(), sockets)));
        }
        servers.forEach(this::describe);
        List<Asked> serving = servers.stream().filter(one -> one.answers().serves()).toList();
        if (serving.isEmpty()) {
            nobody();
            return;
        }
        Optional<Membership> known =
                serving.stream().flatMap(one -> one.answers().membership().stream()).findFirst();
        if (known.isEmpty() && serving.size() == 1 && servers.size() == 1) {
            alone(serving.getFirst());
            return;
        }
        configured.or(() -> known).ifPresent(members -> members(members, serving));
        Optional<Asked> leader = leader(serving);
        leader.ifPresent(one -> lag(one, serving));
        versions(serving);
        if (findings.isFree() && leader.isPresent()) {
            plan(leader.get(), serving);
        }
    }

    /** The versions of the ZooKeeper servers that answered the last {@link #check}. */
    List<String> zooKeeperVersions() {
        return servers.stream()
                .map(Asked::answers)
                .filter(one -> !one.product().equals("Zabra") && !one.version().isEmpty())
                .map(Answers::version)
                .toList();
    }

    private void describe(Asked server) {
        Answers answers = server.answers();
        Object about = server.target();
        if (!answers.silence().isEmpty()) {
            findings.add(
                    allMustServe ? Finding.Severity.IN_THE_WAY : Finding.Severity.KNOW,
                    "server-down",
                    about,
                    "It does not answer: " + answers.silence() + ".",
                    server.target().isOwn()
                            ? "Start it, if it is to run now."
                            : "Start it, or look at the network between here and there.");
            return;
        }
        if (!answers.serves()) {
            findings.inTheWay(
                    "server-not-serving",
                    about,
                    "It answers, but serves nobody: it has found no leader, or still reads its"
                            + " data.",
                    "Wait until it serves; its log says what it waits for.");
            return;
        }
        findings.fine(
                "server-good",
                about,
                answers.product()
                        + (answers.mode().isEmpty() ? "" : ", " + answers.mode())
                        + answers.sid().stream()
                                .mapToObj(sid -> ", myid " + sid)
                                .collect(Collectors.joining())
                        + ".");
        if (!answers.refused().isEmpty()) {
            findings.know(
                    "server-words",
                    about,
                    "It may not be asked "
                            + String.join(", ", answers.refused())
                            + ": what these words tell was not looked at.",
                    "To have it checked, too, set 4lw.commands.whitelist=srvr,mntr,conf,cons.");
        }
        if (answers.number("digest_mismatches_count").orElse(0) > 0) {
            findings.know(
                    "server-digest",
                    about,
                    "It has found "
                            + answers.number("digest_mismatches_count").getAsLong()
                            + " times that its state is not the leader's (digest mismatches).",
                    "Compare the servers' data. A wrong one gets the right data when it starts with"
                            + " an empty version-2.");
        }
        long ahead = answers.clockAheadMillis().orElse(0);
        if (Math.abs(ahead) > CLOCK_MILLIS) {
            findings.know(
                    "server-clock",
                    about,
                    "Its clock is "
                            + Math.abs(ahead) / 1000
                            + (ahead > 0 ? " s ahead of" : " s behind")
                            + " that of this machine.",
                    "Synchronize the clocks: times of znodes jump when the leader changes.");
        }
    }

    private void nobody() {
        if (servers.size() == 1 && servers.getFirst().target().isOwn()) {
            return;
        }
        String text = "None of its servers serves clients.";
        if (configured.isPresent()) {
            findings.know(
                    "ensemble-down",
                    HERE,
                    text,
                    "Where all were stopped, start them all. Where they should run, find out why"
                            + " they do not.");
        } else {
            findings.inTheWay("ensemble-down", HERE, text, "Find out why before you replace any.");
        }
    }

    private void alone(Asked server) {
        findings.know(
                "server-alone",
                server.target(),
                "It stands alone: while it is replaced its clients wait. Their sessions go on when"
                        + " it is back within their timeouts.",
                "");
    }

    /** Whether all know the same members, all were asked, and enough are left when one stops. */
    private void members(Membership members, List<Asked> serving) {
        for (Asked server : serving) {
            Optional<Membership> theirs = server.answers().membership();
            if (theirs.isPresent() && !theirs.get().hasSameMembers(members)) {
                findings.inTheWay(
                        "ensemble-members-differ",
                        server.target(),
                        "Its server lines are not the others': it has servers "
                                + theirs.get().members().keySet()
                                + " with other addresses or roles.",
                        "Give all servers the same lines first, by a restart of one after the"
                                + " other.");
            }
        }
        if (members.members().size() > servers.size()) {
            findings.inTheWay(
                    "ensemble-unasked",
                    HERE,
                    "It has "
                            + members.members().size()
                            + " servers, and only "
                            + servers.size()
                            + " were looked at.",
                    "Name all of them: HOST:PORT,HOST:PORT,…");
            return;
        }
        List<String> needed = new ArrayList<>();
        for (Asked server : serving) {
            if (server.answers().isVoter() && !isQuorum(members, serving, server)) {
                needed.add(server.name());
            }
        }
        if (needed.isEmpty()) {
            return;
        }
        boolean complete = serving.size() == servers.size();
        findings.add(
                complete ? Finding.Severity.KNOW : Finding.Severity.IN_THE_WAY,
                "ensemble-fragile",
                HERE,
                "No quorum is left while one of these is replaced: "
                        + String.join(", ", needed)
                        + ". Nobody is served until it is back.",
                complete
                        ? "With so few voters that cannot be helped. Three survive the loss of one."
                        : "Bring the other servers back first.");
    }

    private static boolean isQuorum(Membership members, List<Asked> serving, Asked stopped) {
        List<Asked> left =
                serving.stream()
                        .filter(one -> !one.equals(stopped) && one.answers().isVoter())
                        .toList();
        if (left.stream().allMatch(one -> one.sid().isPresent())) {
            Set<Long> sids = new TreeSet<>();
            left.forEach(one -> sids.add(one.sid().getAsLong()));
            return members.quorums().containsQuorum(sids);
        }
        return left.size() > members.voters().size() / 2;
    }

    private Optional<Asked> leader(List<Asked> serving) {
        List<Asked> leaders =
                serving.stream().filter(one -> one.answers().mode().equals("leader")).toList();
        if (leaders.size() > 1) {
            findings.inTheWay(
                    "ensemble-leaders",
                    HERE,
                    "More than one server says that it leads: "
                            + leaders.stream().map(Asked::name).collect(Collectors.joining(", "))
                            + ". They are of different ensembles, or the leader changes just now.",
                    "Check again in a minute.");
            return Optional.empty();
        }
        return leaders.stream().findFirst();
    }

    /** A follower may be some transactions behind, but must reach where the leader was. */
    private void lag(Asked leader, List<Asked> serving) {
        OptionalLong reached = leader.answers().zxid();
        if (reached.isEmpty()) {
            return;
        }
        long deadline = System.nanoTime() + CATCH_UP_NANOS;
        for (Asked server : serving) {
            OptionalLong zxid = server.answers().zxid();
            while (zxid.isPresent()
                    && zxid.getAsLong() < reached.getAsLong()
                    && System.nanoTime() < deadline) {
                LockSupport.parkNanos(PAUSE_NANOS);
                zxid = server.answers().zxid();
            }
            if (zxid.isEmpty() || zxid.getAsLong() < reached.getAsLong()) {
                findings.inTheWay(
                        "server-lags",
                        server.target(),
                        "It lags behind: after 3 s it has not reached transaction "
                                + Answers.text(reached.getAsLong())
                                + " of the leader"
                                + (zxid.isPresent()
                                        ? ", only " + Answers.text(zxid.getAsLong())
                                        : "")
                                + ".",
                        "Wait until it has. If it does not, look at its disk and its network.");
            }
        }
        OptionalLong followers = leader.answers().number("followers");
        if (followers.isEmpty()) {
            followers = leader.answers().number("learners");
        }
        OptionalLong synced = leader.answers().number("synced_followers");
        if (followers.isPresent()
                && synced.isPresent()
                && synced.getAsLong()
                                + leader.answers().number("synced_non_voting_followers").orElse(0)
                                + leader.answers().number("synced_observers").orElse(0)
                        < followers.getAsLong()) {
            findings.inTheWay(
                    "ensemble-syncing",
                    HERE,
                    "A server is still getting its data from the leader.",
                    "Wait until zk_synced_followers of the leader's mntr counts it.");
        }
    }

    private void versions(List<Asked> serving) {
        Set<String> products = new TreeSet<>();
        serving.forEach(one -> products.add(one.answers().product()));
        for (Asked server : serving) {
            if (server.answers().version().startsWith("3.4.")) {
                findings.inTheWay(
                        "server-version",
                        server.target(),
                        "An ensemble of ZooKeeper 3.4 cannot be replaced one server at a time.",
                        "Stop all servers and start Zabra on their directories, or update to"
                                + " ZooKeeper 3.5 first.");
            }
        }
        if (products.stream().filter(one -> !one.equals("Zabra")).count() > 1) {
            findings.know(
                    "ensemble-versions",
                    HERE,
                    "Its servers are of different versions: " + String.join(", ", products) + ".",
                    "Finish that update first.");
        }
    }

    private void plan(Asked leader, List<Asked> serving) {
        String others =
                serving.stream()
                        .filter(one -> !one.equals(leader))
                        .map(one -> one.name().replaceFirst("^S", "s"))
                        .collect(Collectors.joining(", "));
        findings.fine(
                "ensemble-plan",
                HERE,
                "Each server can be replaced while clients go on: first "
                        + others
                        + ", and last "
                        + leader.name().replaceFirst("^S", "s")
                        + ", which leads now.");
    }
}
