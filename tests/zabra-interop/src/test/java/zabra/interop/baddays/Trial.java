package zabra.interop.baddays;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import zabra.interop.ensemble.Member;

/** Runs one cell on one site: connects the clients, does the harm, and waits for the recovery. */
final class Trial implements AutoCloseable {
    static final Duration RECOVERY = Duration.ofSeconds(45);

    /** A server may notice only after a harm that it has lost its role. */
    private static final Duration AFTERMATH = Duration.ofSeconds(2);

    private final Site site;
    private final Cell cell;
    private final Clients clients = new Clients();

    Trial(Site site, Cell cell) {
        this.site = site;
        this.cell = cell;
    }

    Outcome run() throws Exception {
        List<Member> members = site.ensemble().members();
        clients.connect(site, members, cell.states());
        List<String> roles = members.stream().map(Member::mode).toList();
        Member victim = site.withRole(cell.role());
        if (cell.is(State.BUSY)) {
            clients.begin();
            Time.pass(Duration.ofSeconds(1));
        }
        clients.requireUndisturbed();
        cell.harm().inflict(site, victim);
        if (cell.is(State.QUIET)) {
            clients.begin();
        }
        boolean recovered = recover();
        List<Outcome.Server> servers = new ArrayList<>();
        for (int i = 0; i < members.size(); i++) {
            Member member = members.get(i);
            servers.add(clients.seen(member, roles.get(i), member.equals(victim)));
        }
        int expired = expiredWriters();
        recovered = recovered && moveWriters(victim);
        return new Outcome("", recovered, expiredWriters() - expired, servers);
    }

    private int expiredWriters() {
        return clients.writers().stream().mapToInt(writer -> writer.seen().expiredSessions()).sum();
    }

    private boolean recover() throws InterruptedException {
        site.revive();
        Time.pass(AFTERMATH);
        if (!Time.within(RECOVERY, site::revive)) {
            return false;
        }
        long serving = System.nanoTime();
        return Time.within(RECOVERY, () -> site.revive() && clients.haveAnswersSince(serving));
    }

    /** The harmed server must accept the sessions that have lived on the other servers. */
    private boolean moveWriters(Member victim) throws Exception {
        List<BooleanSupplier> arrivals = new ArrayList<>();
        for (MeasuredClient writer : clients.writers()) {
            arrivals.add(writer.moveTo(site.address(victim)));
        }
        return Time.within(
                RECOVERY, () -> arrivals.stream().allMatch(BooleanSupplier::getAsBoolean));
    }

    @Override
    public void close() {
        clients.close();
    }
}
