/** Runs a coverage-guided fuzzer on the decoders of the other modules. */
package zabra.interop.fuzz;
