/** The connections of all benchmarks: non-blocking sockets, TLS, logins and request frames. */
package zabra.bench;
