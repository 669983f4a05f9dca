/**
 * The canary: an ordinary client that checks the guarantees of an ensemble. {@code Checker} is
 * pure. {@code Canary} gets its clock, thread and clients from a {@code Host}, so the simulator
 * runs the same code as the command.
 */
@NullMarked
package zabra.bench.canary;

import org.jspecify.annotations.NullMarked;
