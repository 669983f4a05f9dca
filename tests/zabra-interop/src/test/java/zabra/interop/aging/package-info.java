/** What grows or wraps in a server that runs for a long time. See docs/internals/aging.md. */
package zabra.interop.aging;
