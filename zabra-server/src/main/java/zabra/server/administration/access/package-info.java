/**
 * What a server does for the access rules beside its requests: the log, the file of the record, the
 * check of the other members, and the reports.
 */
@NullMarked
package zabra.server.administration.access;

import org.jspecify.annotations.NullMarked;
