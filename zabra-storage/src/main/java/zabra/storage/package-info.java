/**
 * Transaction log, snapshots and epoch files in ZooKeeper's formats, over the port {@link
 * zabra.storage.Disk}. {@code docs/internals/storage.md} describes the formats.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A failed write or sync is final. It is reported, and never tried again on the same file.
 *   <li>What was synced is there after a crash at any moment.
 *   <li>Damage is either repaired exactly, or refused with the file, the offset and what to do.
 * </ul>
 *
 * <p>Nothing here starts a thread. The log has one writer and snapshots another; recovery comes
 * before both. Only {@link zabra.storage.Snapshots} and {@link zabra.storage.ReplacedData} take a
 * lock, so that files are created and deleted one change at a time. A reader that sends the log to
 * other servers ({@link zabra.storage.HistoryRange}) takes no lock, and is told when a file is
 * gone.
 */
package zabra.storage;
