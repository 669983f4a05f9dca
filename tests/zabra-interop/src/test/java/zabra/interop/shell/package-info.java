/** The reference's shell and ours, on either server. */
package zabra.interop.shell;
