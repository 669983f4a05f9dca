package zabra.simulator.procedure;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.stream.LongStream;
import zabra.simulator.world.Dice;

/**
 * Draws a procedure: an installation, and then some jobs. Each job has its own order and pace. The
 * generator knows only what it has asked for, and not what the servers have done.
 */
final class Generator {
    /** When the operator goes on after a start. */
    private enum Pace {
        AT_ONCE,
        IMOK,
        SOON_AFTER_IMOK,
        SETTLED
    }

    private record Job(String name, Runnable action) {}

    private static final int VOTERS_MAX = 5;

    /** Longer than a reconfig takes from its client to the last disk. */
    private static final long RECONFIG_MICROS = 3_000;

    private final Dice dice;
    private final List<Step> steps = new ArrayList<>();
    private final TreeSet<Long> running = new TreeSet<>();
    private final List<String> volumes = new ArrayList<>();
    private List<Long> voters;
    private Pace pace = Pace.SETTLED;
    private int writes;

    Generator(long seed) {
        dice = new Dice(seed).named("procedure");
        voters =
                LongStream.rangeClosed(1, dice.pick(List.of(2, 3, 3, 3, 3, 3, 4, 5)))
                        .boxed()
                        .toList();
    }

    Procedure procedure() {
        // With reconfigEnabled, the stored members override those in the configuration.
        boolean reconfigEnabled = dice.oneIn(3);
        Job changeMembers =
                reconfigEnabled
                        ? new Job("reconfigure", this::reconfigure)
                        : new Job("edit the members", this::editMembers);
        Job mount = new Job("mount another volume", this::mount);
        List<Job> jobs =
                List.of(
                        new Job("roll", () -> roll(false)),
                        new Job("roll without volumes", () -> roll(true)),
                        new Job("replace disks", this::replaceDisks),
                        new Job("restart all", this::restartAll),
                        new Job("let one lag", this::letOneLag),
                        changeMembers,
                        changeMembers,
                        changeMembers,
                        mount,
                        mount,
                        new Job("add a machine that ran alone", this::replaceByMachineThatRanAlone),
                        new Job("improvise", this::improvise));
        StringJoiner title = new StringJoiner(", ", voters.size() + " voters: ", "");
        title.add(run(installation()));
        for (int left = dice.between(1, 3); left > 0; left--) {
            title.add(run(dice.pick(jobs)));
        }
        startAll(voters);
        steps.add(new Step.Compare());
        return new Procedure(title.toString(), dice.between(400, 2_500), reconfigEnabled, steps);
    }

    /** A third of the jobs are followed by the next one at once. Returns the job's title. */
    private String run(Job job) {
        pace = dice.pick(List.of(Pace.values()));
        String title = job.name + " (" + pace + ")";
        job.action.run();
        if (!dice.oneIn(3)) {
            settleAndWrite();
        }
        return title;
    }

    // ---- jobs

    private Job installation() {
        Job job =
                switch (dice.between(0, 5)) {
                    case 0 -> new Job("start one alone", this::startOneAlone);
                    case 1 -> new Job("start each alone", this::startEachAlone);
                    case 2 -> new Job("start a quorum", this::startQuorum);
                    default -> new Job("start all", () -> startAll(voters));
                };
        return new Job(
                job.name,
                () -> {
                    job.action.run();
                    if (!dice.oneIn(4)) {
                        settleAndWrite();
                    }
                });
    }

    private void startOneAlone() {
        runAlone(dice.pick(voters), dice.nextBoolean());
        shuffled(voters).forEach(sid -> restart(sid, false));
    }

    private void startEachAlone() {
        voters.forEach(sid -> runAlone(sid, false));
        shuffled(voters).forEach(sid -> restart(sid, false));
    }

    private void startQuorum() {
        startAll(shuffled(voters).subList(0, voters.size() / 2 + 1));
        settleAndWrite();
        startAll(some(voters));
    }

    /** A rolling update, with volumes or without. */
    private void roll(boolean wipes) {
        (dice.nextBoolean() ? voters.reversed() : shuffled(voters))
                .forEach(sid -> restart(sid, wipes));
    }

    /** Replaces one server, or two at once. */
    private void replaceDisks() {
        List<Long> replaced = shuffled(voters).subList(0, dice.between(1, 2));
        replaced.forEach(this::end);
        replaced.forEach(this::wipe);
        startAll(replaced);
    }

    private void restartAll() {
        shuffled(running).forEach(this::end);
        if (dice.nextBoolean()) {
            wipe(dice.pick(voters));
        }
        startAll(voters);
    }

    /** The next job finds a voter that is down and has missed a write. */
    private void letOneLag() {
        end(dice.pick(voters));
        settleAndWrite();
    }

    /** Changes the members in the files, and restarts the servers. */
    private void editMembers() {
        List<Long> before = voters;
        voters = otherVoters();
        List<Long> leaving = without(before, voters);
        boolean leaveFirst = !dice.oneIn(3);
        if (leaveFirst) {
            leaving.forEach(this::end);
        }
        List<Long> joining = without(voters, before);
        joining.forEach(this::wipe);
        boolean wipes = dice.oneIn(3);
        if (dice.nextBoolean()) {
            startAll(joining);
        }
        for (long sid : shuffled(voters)) {
            if (!joining.contains(sid) || !running.contains(sid)) {
                restart(sid, wipes && dice.nextBoolean());
            }
        }
        leaving.forEach(this::end);
    }

    /** Changes the members by a reconfig, during which one server or all may die. */
    private void reconfigure() {
        List<Long> before = voters;
        voters = otherVoters();
        List<Long> joining = without(voters, before);
        List<Long> all = sorted(before, joining);
        for (long sid : joining) {
            wipe(sid);
            if (!dice.oneIn(5)) {
                start(sid, dice.nextBoolean() ? all : sorted(before, List.of(sid)));
            }
        }
        steps.add(new Step.Compare());
        steps.add(new Step.Reconfigure(dice.pick(before), voters));
        if (!dice.oneIn(4)) {
            steps.add(new Step.Pause(dice.between(0L, RECONFIG_MICROS)));
            (dice.nextBoolean() ? all : List.of(dice.pick(before))).forEach(this::kill);
        }
        settleAndWrite();
        if (!dice.oneIn(3)) {
            without(before, voters).forEach(this::end);
        }
        if (dice.nextBoolean()) {
            restartAll();
        }
    }

    /** Gives a server its old volume, a clone of another server's, or that of a restored copy. */
    private void mount() {
        long source = dice.pick(voters);
        String volume = "v" + (volumes.size() + 1);
        volumes.add(volume);
        steps.add(dice.oneIn(3) ? new Step.Stage(source, volume) : new Step.Copy(source, volume));
        write();
        List<Long> targets =
                dice.oneIn(3)
                        ? List.of(source)
                        : shuffled(voters).subList(0, dice.oneIn(4) ? 2 : 1);
        (dice.nextBoolean() ? shuffled(running) : targets).forEach(this::end);
        targets.forEach(sid -> mount(sid, volume));
        startAll(voters);
    }

    private void replaceByMachineThatRanAlone() {
        long sid = dice.pick(voters);
        end(sid);
        wipe(sid);
        runAlone(sid, false);
        restart(sid, false);
    }

    /** Single steps without a plan. */
    private void improvise() {
        for (int left = dice.between(3, 10); left > 0; left--) {
            long sid = dice.pick(voters);
            pace = dice.pick(List.of(Pace.values()));
            switch (dice.between(0, 5)) {
                case 0 -> end(sid);
                case 1 -> wipe(sid);
                case 2 -> write();
                case 3 -> mount(sid, volumes.isEmpty() ? "" : dice.pick(volumes));
                default -> restart(sid, dice.nextBoolean());
            }
        }
    }

    // ---- parts of jobs

    /** Adds, removes or replaces one voter or two. */
    private List<Long> otherVoters() {
        List<Long> machines = LongStream.rangeClosed(1, Procedure.MACHINES).boxed().toList();
        int count = dice.oneIn(3) ? 2 : 1;
        List<Long> joining = shuffled(without(machines, voters)).subList(0, count);
        List<Long> staying =
                shuffled(voters).subList(Math.min(count, voters.size() - 1), voters.size());
        if (voters.size() + count <= VOTERS_MAX && dice.oneIn(voters.size() - 1)) {
            return sorted(voters, joining);
        }
        return sorted(staying, staying.size() >= 2 && dice.oneIn(3) ? List.of() : joining);
    }

    /** A package starts the new machine with a configuration that names no other server. */
    private void runAlone(long sid, boolean hasClient) {
        running.add(sid);
        steps.add(new Step.Start(sid, dice.oneIn(3) ? List.of() : List.of(sid)));
        steps.add(new Step.AwaitImok(sid));
        steps.add(new Step.Pause(1_000_000));
        if (hasClient) {
            write(sid);
        }
    }

    private void restart(long sid, boolean wipes) {
        end(sid);
        if (wipes) {
            wipe(sid);
        }
        start(sid, voters);
    }

    private void startAll(List<Long> some) {
        shuffled(some).forEach(sid -> start(sid, voters));
    }

    private void start(long sid, List<Long> configured) {
        if (!running.add(sid)) {
            return;
        }
        steps.add(new Step.Start(sid, configured));
        switch (pace) {
            case AT_ONCE -> pause(50);
            case IMOK -> steps.add(new Step.AwaitImok(sid));
            case SOON_AFTER_IMOK -> {
                steps.add(new Step.AwaitImok(sid));
                pause(dice.pick(List.of(100, 1_000, 5_000)));
            }
            case SETTLED -> steps.add(new Step.Compare());
        }
        if (dice.oneIn(4)) {
            write();
        }
    }

    private void end(long sid) {
        if (dice.oneIn(3)) {
            kill(sid);
        } else if (running.remove(sid)) {
            steps.add(new Step.Stop(sid));
        }
    }

    private void kill(long sid) {
        if (running.remove(sid)) {
            steps.add(new Step.Kill(sid));
        }
    }

    private void wipe(long sid) {
        running.remove(sid);
        steps.add(new Step.Wipe(sid));
    }

    private void mount(long sid, String volume) {
        if (volumes.contains(volume)) {
            kill(sid);
            steps.add(new Step.Mount(sid, volume));
        }
    }

    private void settleAndWrite() {
        if (steps.isEmpty() || !(steps.getLast() instanceof Step.Compare)) {
            steps.add(new Step.Compare());
        }
        write();
    }

    private void write() {
        List<Long> servers = running.stream().filter(voters::contains).toList();
        if (!servers.isEmpty()) {
            write(dice.pick(servers));
        }
    }

    private void write(long sid) {
        steps.add(new Step.Write(sid, "/w" + ++writes));
    }

    private void pause(int millisMax) {
        steps.add(new Step.Pause(dice.between(1L, millisMax) * 1_000));
    }

    private List<Long> some(List<Long> sids) {
        return shuffled(sids).subList(0, dice.between(0, sids.size()));
    }

    private List<Long> shuffled(Collection<Long> sids) {
        List<Long> order = new ArrayList<>(sids);
        Collections.shuffle(order, dice);
        return order;
    }

    private static List<Long> without(List<Long> all, List<Long> some) {
        return all.stream().filter(sid -> !some.contains(sid)).toList();
    }

    private static List<Long> sorted(List<Long> some, List<Long> others) {
        TreeSet<Long> all = new TreeSet<>(some);
        all.addAll(others);
        return List.copyOf(all);
    }
}
