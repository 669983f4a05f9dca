package zabra.simulator;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import zabra.protocol.OpCode;
import zabra.protocol.quorum.Notification;
import zabra.protocol.quorum.QuorumMessage.Proposal;
import zabra.simulator.machine.Tampering;
import zabra.storage.DelegatingDisk;
import zabra.storage.Disk;

/**
 * Bugs that only show when the members of the ensemble change are found, too. One seed in four
 * changes them.
 */
@Tag("slow")
class PlantedMemberBugsTest {
    private static final int SEEDS = 400;
    private static final String FILES = "zoo.cfg.dynamic.";
    private static final String NEXT = FILES + "next";

    /** Where a transaction says what it does. */
    private static final int TYPE_OFFSET = 28;

    @Test
    void forgettingTheMembersIsFound() {
        // The old members elect a leader that lacks what the new ones have committed.
        found(forgetting(name -> name.startsWith(FILES))).by("history stays");
    }

    @Test
    void forgettingTheProposedMembersIsFound() {
        // A quorum that forgets a committed change also locks out the servers that remember it.
        found(forgetting(NEXT::equals)).from(217).by("history stays", "healed servers agree");
    }

    /** Servers that were away while the members changed never learn of it. */
    @Test
    void votesWithoutTheMembersAreFound() {
        Tampering silent =
                new TamperedLinks() {
                    @Override
                    Notification voting(long sid, Notification vote) {
                        return new Notification(
                                vote.state(),
                                vote.leader(),
                                vote.zxid(),
                                vote.electionEpoch(),
                                vote.peerEpoch(),
                                vote.version(),
                                "server.1=a:1:2:participant;a:3\nversion=0",
                                null,
                                vote.marks(),
                                vote.data());
                    }
                };
        found(silent)
                .by(
                        "healed servers agree",
                        "healed servers serve",
                        "every server serves soon after a start");
    }

    @Test
    void aLeaderThatChangesTheMembersWithoutAQuorumIsFound() {
        found(TamperedLinks.committingEarly(PlantedMemberBugsTest::isChange)).by("history stays");
    }

    @Test
    void acknowledgingAChangeBeforeItsSyncIsFound() {
        found(TamperedLinks.acknowledgingEarly(PlantedMemberBugsTest::isChange))
                .by("acknowledged means durable");
    }

    private static boolean isChange(Proposal proposal) {
        return ByteBuffer.wrap(proposal.txn().toByteArray()).getInt(TYPE_OFFSET)
                == OpCode.RECONFIG.code();
    }

    /** A disk that loses these files when the process ends. */
    static Tampering forgetting(Predicate<String> files) {
        return new Tampering() {
            @Override
            public Disk disk(Disk disk) {
                return new DelegatingDisk(disk) {
                    @Override
                    public List<String> list() throws IOException {
                        return super.list().stream().filter(files.negate()).toList();
                    }

                    @Override
                    public boolean exists(String name) throws IOException {
                        return !files.test(name) && super.exists(name);
                    }
                };
            }
        };
    }

    private static BugSearch found(Tampering tampering) {
        return new BugSearch(tampering, 3, SEEDS, Simulation::changesMembers);
    }
}
