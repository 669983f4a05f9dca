/**
 * The Zab protocol between the servers of an ensemble, as ZooKeeper 3.9 speaks it, in one pure
 * state machine. See Junqueira, Reed, Serafini: "Zab: High-performance broadcast for primary-backup
 * systems", DSN 2011.
 *
 * <p>A member goes through these steps. Election: {@link zabra.consensus.zab.Looking}. Discovery,
 * synchronization and broadcast: {@link zabra.consensus.zab.Leading} on the leader; {@link
 * zabra.consensus.zab.JoiningLeader} and then {@link zabra.consensus.zab.Following} on the others.
 * Stopping and handing over are in {@link zabra.consensus.zab.handover}.
 *
 * <p>Invariants: an epoch has one leader. Every later leader has all transactions that a quorum has
 * acknowledged. Transactions are delivered in one order, without a gap. A server only acknowledges
 * what is on its disk, and only votes with what a restart would find.
 */
package zabra.consensus.zab;
