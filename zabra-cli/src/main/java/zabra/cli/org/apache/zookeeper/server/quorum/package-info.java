/**
 * The main class of a server. Its name ends with that of ZooKeeper's, so scripts find it in the
 * output of {@code jps} and {@code jps -l}. The prefix keeps it from hiding ZooKeeper's class.
 */
package zabra.cli.org.apache.zookeeper.server.quorum;
