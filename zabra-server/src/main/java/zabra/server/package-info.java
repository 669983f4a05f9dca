/**
 * The server as a library. {@link zabra.server.ZabraServer} assembles and stops the parts in the
 * packages below. No class here or below changes a setting of the JVM.
 */
package zabra.server;
