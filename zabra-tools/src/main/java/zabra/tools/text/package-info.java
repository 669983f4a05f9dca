/** Formats dates and permissions as ZooKeeper's tools do. */
package zabra.tools.text;
