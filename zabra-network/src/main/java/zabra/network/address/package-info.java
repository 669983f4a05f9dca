/** Describes the addresses of ports in messages. */
package zabra.network.address;
