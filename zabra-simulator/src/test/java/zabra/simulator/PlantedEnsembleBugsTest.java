package zabra.simulator;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import zabra.bench.canary.Guarantee;
import zabra.peer.durable.DurableStep;
import zabra.peer.durable.Journal;
import zabra.protocol.OpCode;
import zabra.protocol.Zxid;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.QuorumMessage;
import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.simulator.client.ScriptedClient;
import zabra.simulator.machine.Machine;
import zabra.simulator.machine.MachineOptions;
import zabra.simulator.machine.Tampering;
import zabra.storage.DelegatingDisk;
import zabra.storage.Disk;

/** The net is tested: bugs that lose what an ensemble has promised are found within few seeds. */
@Tag("slow")
class PlantedEnsembleBugsTest {
    private static final String HONEST = "acknowledged means durable";

    @Test
    void aFollowerThatAcknowledgesBeforeItsSyncIsFound() {
        found(TamperedLinks.acknowledgingEarly(_ -> true), 5).by(HONEST);
    }

    @Test
    void aLeaderThatCommitsWithoutAQuorumIsFound() {
        found(TamperedLinks.committingEarly(_ -> true), 10).by("history stays");
    }

    @Test
    void aLearnerThatAnswersPingsTooLongIsFound() {
        ScriptedEnsemble ensemble =
                new ScriptedEnsemble(1) {
                    @Override
                    void receiving(Tampered link, List<QuorumMessage> messages) {
                        QuorumMessage minute = new QuorumMessage.Lease(-60_000);
                        link.hear(
                                messages.stream()
                                        .map(each ->
                                                each instanceof QuorumMessage.Lease ? minute : each)
                                        .toList());
                    }
                };
        Machine isolated = ensemble.serving().follower(0);
        ensemble.connect(isolated, 2 * ScriptedEnsemble.TICK_MILLIS);
        ensemble.run(1_000);
        ensemble.cut(isolated, ensemble.leader());
        ensemble.cut(isolated, ensemble.follower(1));
        assertThatThrownBy(() -> ensemble.run(20_000))
                .hasMessageContaining("a client is disconnected before its session expires");
    }

    @Test
    void aCommittedRequestThatIsSubmittedToTheNextLeaderIsFound() {
        found(repeating(), 10).by("a request is one transaction at most");
    }

    /** These bugs reach a client only in some seeds. */
    @Tag("soak")
    @Test
    void theCanaryFindsEarlyCommitsAndRepeatedRequests() {
        found(TamperedLinks.committingEarly(_ -> true), 100).byTheCanary(Guarantee.WRITE_KEPT);
        found(repeating(), 100).byTheCanary(Guarantee.WRITE_ONCE);
    }

    private static Tampering repeating() {
        return new TamperedLinks() {
            private QuorumMessage last;

            @Override
            public MachineOptions options(MachineOptions drawn) {
                last = null;
                return drawn;
            }

            @Override
            void sending(Tampered link, QuorumMessage message) {
                link.pass(message);
                if (message instanceof QuorumMessage.Request request
                        && request.opCode() == OpCode.SET_DATA.code()) {
                    last = request;
                }
            }

            @Override
            void receiving(Tampered link, List<QuorumMessage> messages) {
                if (last != null && messages.contains(new QuorumMessage.UpToDate())) {
                    link.pass(last);
                }
                link.hear(messages);
            }
        };
    }

    @Test
    void forgettingWhatWasPromisedIsFound() {
        found(forgetting("acceptedEpoch"), 5).by(HONEST);
    }

    @Test
    void forgettingWhatWasJoinedIsFound() {
        found(forgetting("currentEpoch"), 5).by(HONEST);
    }

    /** Followers that understate what they have let anybody lead. */
    @Test
    void aLeaderThatMissesHistoryIsFound() {
        Tampering modest =
                new TamperedLinks() {
                    @Override
                    Notification voting(long sid, Notification vote) {
                        // The first election needs true votes, or no empty voter would begin.
                        return vote.leader() == sid && vote.peerEpoch() > 0
                                ? Notification.of(
                                        vote.state(),
                                        sid,
                                        Zxid.of(1 << 20, sid),
                                        vote.electionEpoch(),
                                        1 << 20,
                                        vote.config())
                                : vote;
                    }

                    @Override
                    void sending(Tampered link, QuorumMessage message) {
                        boolean promise = message instanceof QuorumMessage.AckEpoch;
                        link.pass(promise ? new QuorumMessage.AckEpoch(0, 0) : message);
                    }
                };
        found(modest, 30).by(HONEST);
    }

    @Test
    void aStaleLinearizableReadIsFound() {
        ScriptedEnsemble ensemble = syncingWithNobody();
        ScriptedClient reader = ensemble.connect(ensemble.follower(0));
        ensemble.delay(ensemble.follower(0), Proposal.class);
        ensemble.complete(ensemble.connect(ensemble.leader()).create("/tree"));
        assertThatThrownBy(() -> ensemble.complete(reader.get("/tree", false)))
                .hasMessageContaining("reads are linearizable");
    }

    private static ScriptedEnsemble syncingWithNobody() {
        return new ScriptedEnsemble(1) {
            @Override
            void sending(Tampered link, QuorumMessage message) {
                if (message instanceof QuorumMessage.Request request
                        && request.opCode() == OpCode.SYNC.code()) {
                    link.hear(List.of(new QuorumMessage.Sync()));
                } else {
                    super.sending(link, message);
                }
            }
        }.serving();
    }

    @Test
    void aSyncThatAsksNobodyIsFound() {
        ScriptedEnsemble ensemble = syncingWithNobody();
        ScriptedClient reader = ensemble.connect(ensemble.follower(0));
        ensemble.delay(ensemble.follower(0), Proposal.class);
        ensemble.complete(ensemble.connect(ensemble.leader()).create("/a"));
        assertThatThrownBy(() -> ensemble.complete(reader.sync("/a")))
                .hasMessageContaining("sync brings a server up to date");
    }

    @Test
    void theCanaryFindsASyncThatAsksNobody() {
        Tampering hasty =
                new TamperedLinks() {
                    @Override
                    void sending(Tampered link, QuorumMessage message) {
                        if (message instanceof QuorumMessage.Request request
                                && request.opCode() == OpCode.SYNC.code()) {
                            link.hear(List.of(new QuorumMessage.Sync()));
                        } else {
                            link.pass(message);
                        }
                    }
                };
        found(hasty, 10).byTheCanary(Guarantee.SYNC_CURRENT);
    }

    /** A follower that passes a write on twice, as if it took it for one that never left. */
    @Test
    void aWriteThatIsDoneTwiceIsFound() {
        Tampering forgetful =
                new TamperedLinks() {
                    private int requests;

                    @Override
                    void sending(Tampered link, QuorumMessage message) {
                        link.pass(message);
                        if (message instanceof QuorumMessage.Request request
                                && request.cxid() != 0
                                && request.opCode() != OpCode.SYNC.code()
                                && ++requests % 20 == 0) {
                            link.pass(message);
                        }
                    }
                };
        found(forgetful, 3)
                .by("a request is one transaction at most")
                .byTheCanary(Guarantee.WRITE_ONCE);
    }

    /**
     * As if NEWLEADER could be acknowledged while the history before it is on its way to the disk.
     */
    @Test
    void acknowledgingAnEpochBeforeItsHistoryIsDurableIsFound() {
        Tampering hasty =
                new TamperedLinks() {
                    @Override
                    void receiving(Tampered link, List<QuorumMessage> messages) {
                        for (QuorumMessage message : messages) {
                            if (message instanceof QuorumMessage.NewLeader(long epoch, _)) {
                                link.pass(new QuorumMessage.Ack(Zxid.of(epoch, 0)));
                            }
                        }
                        link.hear(messages);
                    }
                };
        found(hasty, 10).by(HONEST);
    }

    @Test
    void joiningAnEpochBeforeItsHistoryIsLoggedIsFound() {
        found(new EpochFirst(), 20).by("history stays");
    }

    /** What is applied counts as logged: memory is ahead of the disk. */
    @Test
    void applyingBeforeLoggingIsFound() {
        found(new PlantedDiskBugsTest.EarlyAcknowledgement(), 10).by(HONEST);
    }

    /** Nothing wrong is ever said: followers only never learn that anything is committed. */
    @Test
    void standingStillIsFound() {
        Tampering silent =
                new TamperedLinks() {
                    private final Set<Tampered> serving = new HashSet<>();

                    @Override
                    void receiving(Tampered link, List<QuorumMessage> messages) {
                        for (QuorumMessage message : messages) {
                            if (message instanceof QuorumMessage.UpToDate) {
                                serving.add(link);
                            }
                            if (!(message instanceof QuorumMessage.Commit)
                                    || !serving.contains(link)) {
                                link.hear(List.of(message));
                            }
                        }
                    }
                };
        found(silent, 3)
                .by(
                        "writes go on while a quorum is healthy",
                        "healed servers serve",
                        "healed servers agree");
    }

    /**
     * Servers that save what they find at their start, as ZooKeeper's leaders do, and of which a
     * truncation only cuts the log: the next start brings back what was cut off.
     */
    @Test
    void aTruncationThatLeavesANewerSnapshotIsFound() {
        Tampering keeping =
                new Tampering() {
                    @Override
                    public boolean savesWhatItFinds() {
                        return true;
                    }

                    @Override
                    public Disk disk(Disk disk) {
                        return new DelegatingDisk(disk) {
                            @Override
                            public void delete(String name) throws IOException {
                                if (!name.equals(newestSnapshot(this))) {
                                    super.delete(name);
                                }
                            }
                        };
                    }
                };
        // The server itself stops where its history is not the one it was told.
        found(keeping, 60).by("no bug shows itself");
    }

    private static String newestSnapshot(Disk disk) throws IOException {
        String newest = null;
        long last = -1;
        for (String name : disk.list()) {
            if (name.startsWith("snapshot.") && name.indexOf('.', 9) < 0) {
                long zxid = Long.parseLong(name.substring(9), 16);
                if (zxid > last) {
                    last = zxid;
                    newest = name;
                }
            }
        }
        return newest;
    }

    /** A journal that joins an epoch first, and then writes the history that came with it. */
    private static final class EpochFirst implements Tampering {
        @Override
        public Journal journal(Journal journal, LongConsumer durable) {
            return new Journal() {
                private final Deque<Proposal> held = new ArrayDeque<>();
                private boolean joining;

                @Override
                public void append(Proposal txn) {
                    held.add(txn);
                }

                private void release() {
                    held.forEach(journal::append);
                    held.clear();
                }

                @Override
                public long queuedBytes() {
                    return journal.queuedBytes();
                }

                @Override
                public void roll() {
                    release();
                    journal.roll();
                }

                @Override
                public void perform(DurableStep step) {
                    joining = step instanceof DurableStep.AcceptedEpoch;
                    if (!(step instanceof DurableStep.CurrentEpoch)) {
                        release();
                    }
                    journal.perform(step);
                    release();
                }

                @Override
                public void flush() {
                    if (joining && !held.isEmpty()) {
                        durable.accept(held.getLast().zxid());
                    } else {
                        release();
                    }
                    journal.flush();
                }
            };
        }
    }

    /** A disk on which a new epoch never takes the place of the old one. */
    private static Tampering forgetting(String file) {
        return new Tampering() {
            @Override
            public Disk disk(Disk disk) {
                return new DelegatingDisk(disk) {
                    @Override
                    public void rename(String from, String to) throws IOException {
                        if (!to.equals(file) || !exists(to)) {
                            super.rename(from, to);
                        }
                    }
                };
            }
        };
    }

    private static BugSearch found(Tampering tampering, int seeds) {
        return new BugSearch(tampering, 3, seeds);
    }
}
