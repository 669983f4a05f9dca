/** Kazoo, the client that programs in Python use, where this machine has it. */
package zabra.interop.kazoo;
