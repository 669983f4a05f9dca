/**
 * Continuous backup: copies snapshots and committed transactions to a directory or to S3, and reads
 * them back.
 */
package zabra.tools.backup;
