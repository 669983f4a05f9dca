package zabra.interop.baddays;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import zabra.interop.ensemble.Member;

/** Runs one cell on one site: connects the clients, does the harm, and waits for the recovery. */
final class Trial implements AutoCloseable {
    private static final Duration RECOVERY = Duration.ofSeconds(45);

    /** A server may notice only after a harm that it has lost its role. */
    private static final Duration AFTERMATH = Duration.ofSeconds(2);

    private final Site site;
    private final Cell cell;
    private final List<MeasuredClient> readers = new ArrayList<>();
    private final List<MeasuredClient> writers = new ArrayList<>();

    Trial(Site site, Cell cell) {
        this.site = site;
        this.cell = cell;
    }

    Outcome run() throws Exception {
        connect();
        List<Member> members = site.ensemble().members();
        List<String> roles = members.stream().map(Member::mode).toList();
        Member victim = site.withRole(cell.role());
        if (cell.is(State.BUSY)) {
            clients().forEach(MeasuredClient::begin);
            Time.pass(Duration.ofSeconds(1));
        }
        if (!clients().allMatch(MeasuredClient::isUndisturbed)) {
            throw new IllegalStateException("a client was disconnected before the harm");
        }
        cell.harm().inflict(site, victim);
        if (cell.is(State.QUIET)) {
            clients().forEach(MeasuredClient::begin);
        }
        boolean recovered = recover();
        List<Outcome.Server> servers = new ArrayList<>();
        for (int i = 0; i < members.size(); i++) {
            Member member = members.get(i);
            servers.add(
                    new Outcome.Server(
                            member.id(),
                            roles.get(i),
                            member.equals(victim),
                            readers.get(i).seen(),
                            writers.get(i).seen()));
        }
        int expired = expiredWriters();
        recovered = recovered && moveWriters(victim);
        return new Outcome("", recovered, expiredWriters() - expired, servers);
    }

    private int expiredWriters() {
        return writers.stream().mapToInt(writer -> writer.seen().expiredSessions()).sum();
    }

    private void connect() throws Exception {
        Deque<InetSocketAddress> servers = new ArrayDeque<>();
        for (Member member : site.ensemble().members()) {
            servers.add(site.address(member));
        }
        for (int i = 0; i < Site.SERVERS; i++) {
            readers.add(new MeasuredClient(cell, List.of(servers.getFirst()), false));
            writers.add(new MeasuredClient(cell, List.copyOf(servers), true));
            servers.add(servers.removeFirst());
        }
        for (MeasuredClient client : clients().toList()) {
            client.prepare();
        }
    }

    private boolean recover() throws InterruptedException {
        site.revive();
        Time.pass(AFTERMATH);
        if (!Time.within(RECOVERY, site::revive)) {
            return false;
        }
        long serving = System.nanoTime();
        return Time.within(
                RECOVERY,
                () ->
                        site.revive()
                                && clients().allMatch(client -> client.hasAnswerSince(serving)));
    }

    /** The harmed server must accept the sessions that have lived on the other servers. */
    private boolean moveWriters(Member victim) throws Exception {
        List<BooleanSupplier> arrivals = new ArrayList<>();
        for (MeasuredClient writer : writers) {
            arrivals.add(writer.moveTo(site.address(victim)));
        }
        return Time.within(
                RECOVERY, () -> arrivals.stream().allMatch(BooleanSupplier::getAsBoolean));
    }

    private Stream<MeasuredClient> clients() {
        return Stream.concat(readers.stream(), writers.stream());
    }

    @Override
    public void close() {
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            clients().forEach(client -> threads.execute(client::close));
        }
    }
}
