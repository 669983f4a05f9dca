/**
 * Runs PIT for {@code dev/mutation-tests}. PIT makes the mutants and runs the tests. The classes
 * here choose what it runs, keep its results, and save it most starts of a JVM.
 */
package zabra.mutation;
