/** ZooKeeper's views of a server, and the probes. A view reads the status model, never the peer. */
@NullMarked
package zabra.server.views;

import org.jspecify.annotations.NullMarked;
