/** What grows or wraps in a server that runs for a long time. */
package zabra.interop.aging;
