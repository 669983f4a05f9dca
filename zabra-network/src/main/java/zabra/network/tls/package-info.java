/**
 * TLS for the ports of a server, and for the commands: key and trust stores, contexts that follow
 * their files, and what happens between a connection's first byte and the end of its handshake. It
 * has option records of its own and knows nothing of clients, of other servers, or of the
 * configuration.
 */
package zabra.network.tls;
