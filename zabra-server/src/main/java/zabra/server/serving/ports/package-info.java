/** Opens the client ports and the HTTP ports, and sets up authentication for them. */
package zabra.server.serving.ports;
