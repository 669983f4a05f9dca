/**
 * How a server stops, and how a leader hands over to another server without an election.
 *
 * <p>A leader steps down when its server stops, is no voter any more or has a slow disk ({@link
 * zabra.consensus.zab.handover.DiskLag}), and when its epoch has no zxids left. {@link
 * zabra.consensus.zab.handover.StepDown} takes the leader's steps, and {@link
 * zabra.consensus.zab.handover.LeaderChange} those of a learner:
 *
 * <ol>
 *   <li>The leader sends PREPARE to the successor, then to the others. It still serves writes.
 *   <li>Each learner stores the next epoch, connects to the successor, and answers PREPARED.
 *   <li>The leader stops proposing, and waits until everything is committed.
 *   <li>It sends HAND_OVER, and each server takes its new role.
 * </ol>
 *
 * <p>The same steps <i>move</i> a leader that could go on: for an administrator, or to a server
 * with a higher preference. {@code Moves} begins them only after {@code Probes} of all members have
 * succeeded. If the successor fails after that, the leader names itself.
 *
 * <p>A leader without zxids names itself, and skips the first two steps. If a step is late, or too
 * few voters are Zabra servers, the servers elect. {@link zabra.consensus.zab.handover.Shutdown}
 * tells the replica when a stopping server may disconnect its clients, and when it may end.
 *
 * <p>This package only decides. It knows no phases and no links, and reaches them through its
 * interfaces. Replica thread only.
 */
package zabra.consensus.zab.handover;
