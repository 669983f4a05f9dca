package zabra.simulator.client;

import java.util.List;
import zabra.consensus.quorum.Member;
import zabra.simulator.world.Dice;
import zabra.simulator.world.Incarnation;

/**
 * The application above a simulated client. It asks for something all the time. Now and then it
 * changes its server, closes its session or walks away from it. For a while it may only read, or be
 * idle.
 */
final class Activity {
    private static final int OUTSTANDING_MAX = 8;

    private final SimulatedClient client;
    private final Incarnation life;
    private final Dice dice;
    private final Script script;
    private final Habits habits;
    private final long thinkMicrosMax;

    /** The servers that it makes members; empty if the membership does not change. */
    private final List<Member> candidates;

    private int parents;

    /** How many of its next requests are reads. */
    private int readsAhead;

    Activity(
            SimulatedClient client,
            Incarnation life,
            Dice dice,
            Habits habits,
            long thinkMicrosMax,
            List<Member> candidates) {
        this.client = client;
        this.life = life;
        this.dice = dice;
        this.script = new Script(client.name(), dice);

        this.habits = habits;
        this.thinkMicrosMax = thinkMicrosMax;
        this.candidates = candidates;
    }

    void start(int valueBytesMax) {
        script.setValueBytesMax(valueBytesMax);
        life.after(thinkMicrosMax, this::think);
    }

    /** The parents may be gone, or a read-only server has refused them. */
    void createParentsAgain() {
        parents = 0;
    }

    /** The ConnectRequest is written. A new session has no id yet for the checks of writes. */
    void connecting(Link link) {
        if (habits.isEager()) {
            for (int left = dice.between(0, 3); left > 0; left--) {
                boolean isNew = link.connection().session() == null;
                client.write(isNew ? script.read(habits.isClickHouse()) : next());
            }
        }
    }

    private void think() {
        long micros = dice.between(100L, thinkMicrosMax);
        Link link = client.activeLink();
        if (link != null && link.outstanding() < OUTSTANDING_MAX) {
            micros += act(link);
        }
        life.after(micros, this::think);
    }

    /** Returns how much longer it rests now, in microseconds. */
    private long act(Link link) {
        if (parents < Script.PARENTS.size()) {
            client.ask(script.createParent(Script.PARENTS.get(parents++)));
        } else if (dice.oneIn(300)) {
            client.ask(Script.closeSession());
        } else if (dice.oneIn(300)) {
            client.abandonSession();
        } else if (dice.oneIn(150)) {
            return move(link);
        } else if (dice.oneIn(400)) {
            return idleMicros(link);
        } else if (dice.oneIn(150)) {
            client.login(dice.pick(Script.LOGINS));
        } else if (habits.stopsReading() && dice.oneIn(60)) {
            link.stopReading(dice.between(1_000L, dice.oneIn(3) ? 8_000_000L : 300_000L));
        } else if (habits.setsLimits() && dice.oneIn(40)) {
            Administration.changeLimits(dice).forEach(client::askAsSuperUser);
        } else if (habits.setsRules() && dice.oneIn(10)) {
            Administration.changeRules(dice).forEach(client::askAsSuperUser);
        } else if (!candidates.isEmpty() && dice.oneIn(40)) {
            client.askAsSuperUser(Administration.changeMembers(candidates, dice));
        } else {
            return burst(link, dice.oneIn(12) ? dice.between(1, habits.burstMax()) : 1);
        }
        return 0;
    }

    /** It often leaves with open requests, and often writes nothing at the next server. */
    private long move(Link link) {
        if (dice.oneIn(2)) {
            burst(link, dice.between(1, 3));
        }
        client.changeServer();
        readsAhead = dice.oneIn(2) ? dice.between(1, 30) : 0;
        return dice.oneIn(6) ? idleMicros(link) : 0;
    }

    private long idleMicros(Link link) {
        return dice.between(0L, Math.min(5_000L, link.connection().timeoutMillis()) * 1_500);
    }

    private long burst(Link link, int count) {
        for (int i = 0; i < count; i++) {
            client.write(next());
        }
        link.flush();
        return Math.min(3_000_000, (count - 1) * thinkMicrosMax / 2);
    }

    private Script.Request next() {
        boolean reads = readsAhead > 0 || dice.between(0, 9) < 4;
        readsAhead = Math.max(0, readsAhead - 1);
        return reads ? script.read(habits.isClickHouse()) : script.write();
    }
}
