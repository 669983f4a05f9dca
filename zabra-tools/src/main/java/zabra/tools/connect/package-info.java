/** Connects commands to servers, with TLS and SASL, and asks servers for their status. */
package zabra.tools.connect;
