package zabra.interop.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import zabra.interop.server.Await;
import zabra.interop.server.ServerOptions;

/**
 * Kills and freezes the leader under Curator clients with the shortest session timeout, {@code
 * -Dinterop.failovers} times, and moves it {@code -Dinterop.moves} times.
 */
final class FailoverTest extends LatchedEnsemble {

    @Test
    void clientsOfHealthyServersStayConnected() throws Exception {
        failOver(LONG_TICK_MILLIS, Integer.getInteger("interop.failovers", 2));
    }

    /** Sessions of four seconds need a machine that does nothing else. */
    @Tag("soak")
    @Test
    void clientsOfHealthyServersStayConnectedWithTheUsualTicks() throws Exception {
        failOver(2_000, Integer.getInteger("interop.failovers", 20));
    }

    private void failOver(int tickMillis, int failovers) throws Exception {
        try (Ensemble ensemble = start(withTicks(tickMillis))) {
            connectClients(ensemble);
            int disconnects = 0;
            for (int i = 0; i < failovers; i++) {
                disconnects += failLeader(ensemble, i % 2 == 1);
            }
            int writes = checkWrites(ensemble);
            System.out.printf(
                    "%d failovers, %d writes, %d events, %d disconnects on healthy servers%n",
                    failovers,
                    writes,
                    clients.values().stream().mapToLong(LatchedWriter::events).sum(),
                    disconnects);
            assertThat(clients.values())
                    .allMatch(client -> client.events() > 0)
                    .flatMap(LatchedWriter::problems)
                    .isEmpty();
            assertThat(disconnects).isZero();
        } finally {
            clients.values().forEach(LatchedWriter::close);
        }
    }

    @Test
    void aMovedLeaderDisconnectsNobodyAndTakesNoLatchAway() throws Exception {
        int moves = Integer.getInteger("interop.moves", 2);
        try (Ensemble ensemble = start(withSteadyLeader())) {
            connectClients(ensemble);
            for (LatchedWriter client : clients.values()) {
                client.watch();
            }
            awaitWritesAndLatch(clients.values());
            LatchedWriter holder =
                    clients.values().stream()
                            .filter(LatchedWriter::holdsLatch)
                            .findAny()
                            .orElseThrow();
            Member first = ensemble.leader();
            assertThat(lead(first, ensemble.followers().getFirst(), "digest:guest:guest"))
                    .contains("only an administrator may do this");
            assertThat(ensemble.leader()).isEqualTo(first);

            for (int i = 0; i < moves; i++) {
                Member wanted = ensemble.followers().get(i % 2);
                Member asked = i % 2 == 0 ? ensemble.leader() : ensemble.followers().get(i / 2 % 2);
                assertThat(lead(asked, wanted, "digest:" + ServerOptions.SUPER_AUTH))
                        .contains("Server " + wanted.id() + " leads.");
                assertThat(ensemble.leader()).isEqualTo(wanted);
                assertThat(holder.holdsLatch()).isTrue();
            }
            awaitWritesAndLatch(clients.values());
            System.out.printf("%d moves, %d writes%n", moves, checkWrites(ensemble));
            assertThat(clients.values())
                    .allMatch(client -> client.disconnects() == 0)
                    .flatMap(LatchedWriter::problems)
                    .isEmpty();
        } finally {
            clients.values().forEach(LatchedWriter::close);
        }
    }

    /** Runs the command while the clients write, and returns its output. */
    private String lead(Member asked, Member wanted, String login) throws Exception {
        Process command = asked.askToLead(wanted, login);
        while (!command.waitFor(PAUSE_NANOS, TimeUnit.NANOSECONDS)) {
            work();
        }
        return new String(command.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    /** Returns how often clients of the other servers were disconnected. */
    private int failLeader(Ensemble ensemble, boolean freeze) throws Exception {
        for (LatchedWriter client : clients.values()) {
            client.watch();
        }
        awaitWritesAndLatch(clients.values());
        Member leader = ensemble.leader();
        List<LatchedWriter> healthy =
                ensemble.members().stream().filter(one -> one != leader).map(clients::get).toList();
        int before = healthy.stream().mapToInt(LatchedWriter::disconnects).sum();
        work();
        if (freeze) {
            leader.freeze();
        } else {
            leader.kill();
        }
        awaitWritesAndLatch(healthy);
        if (freeze) {
            leader.thaw();
        } else {
            ensemble.start(leader);
        }
        Await.until(leader + " follows", Ensemble.PATIENCE, () -> leader.mode().equals("follower"));
        return healthy.stream().mapToInt(LatchedWriter::disconnects).sum() - before;
    }
}
