/** What monitors see of ZooKeeper's own server and of ours, side by side. */
package zabra.interop.monitoring;
