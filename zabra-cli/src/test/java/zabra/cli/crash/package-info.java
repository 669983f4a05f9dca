/** Interrupts the tools at each of their operations on a simulated disk. */
package zabra.cli.crash;
