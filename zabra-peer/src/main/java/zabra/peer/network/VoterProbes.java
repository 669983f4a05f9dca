package zabra.peer.network;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import zabra.consensus.quorum.Member;
import zabra.peer.ensemble.Reach;
import zabra.protocol.quorum.PeerAddress;

/**
 * Checks that this server can connect to a future voter, including TLS. A server can follow
 * although nobody can connect to it, and would then be useless in an election. Any thread.
 */
final class VoterProbes {
    private static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int PROBES_MAX = 16;

    private final NetworkPorts ports;
    private final Map<List<Member.Endpoint>, Probe> probes = new LinkedHashMap<>();

    VoterProbes(NetworkPorts ports) {
        this.ports = ports;
    }

    /** See {@link zabra.peer.ensemble.EnsemblePort#probe}. */
    synchronized Reach reach(Member voter) {
        long now = ports.loop().nanos();
        probes.values()
                .removeIf(probe -> probe.pending == 0 && now - probe.endedNanos > VALID_NANOS);
        Probe probe = probes.get(voter.endpoints());
        if (probe == null) {
            if (probes.size() >= PROBES_MAX) {
                return Reach.PENDING;
            }
            probe = new Probe(voter.endpoints());
            probes.put(voter.endpoints(), probe);
        }
        if (probe.pending == 0 && !probe.reach.connected()) {
            probe.start();
        }
        return probe.reach;
    }

    private final class Probe {
        private final List<Member.Endpoint> endpoints;
        private final List<String> failures = new ArrayList<>();
        private Reach reach = Reach.PENDING;
        private int pending;
        private long endedNanos;

        Probe(List<Member.Endpoint> endpoints) {
            this.endpoints = endpoints;
        }

        void start() {
            pending = 2;
            failures.clear();
            dial(ports.electionDialer(), Member.Endpoint::electionAddress, false);
            // A ZooKeeper listens on its quorum port only while it leads.
            dial(ports.quorumDialer(), Member.Endpoint::quorumAddress, true);
        }

        private void dial(
                Dialer dialer, Function<Member.Endpoint, PeerAddress> port, boolean mayRefuse) {
            List<PeerAddress> addresses = endpoints.stream().map(port).toList();
            Dialer.Outcome outcome =
                    new Dialer.Outcome() {
                        @Override
                        public void connected(Wire wire) {
                            wire.close();
                            ended(Optional.empty());
                        }

                        @Override
                        public void failed(String why) {
                            ended(Optional.of(addresses.getFirst() + ": " + why));
                        }

                        @Override
                        public void refused() {
                            if (mayRefuse) {
                                ended(Optional.empty());
                            } else {
                                failed(Dialer.REFUSED);
                            }
                        }
                    };
            ports.loop().execute(() -> dialer.dial(addresses, outcome));
        }

        private void ended(Optional<String> failure) {
            synchronized (VoterProbes.this) {
                failure.ifPresent(failures::add);
                if (--pending == 0) {
                    reach =
                            failures.stream()
                                    .sorted()
                                    .findFirst()
                                    .map(Reach::failed)
                                    .orElse(Reach.CONNECTED);
                    endedNanos = ports.loop().nanos();
                }
            }
        }
    }
}
