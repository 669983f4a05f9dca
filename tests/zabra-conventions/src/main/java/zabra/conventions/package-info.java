/**
 * The conventions of the project that need more than a compiler flag. The rules themselves are this
 * module's tests; here is only what people also run by hand: the formatter behind {@code
 * dev/format}.
 */
package zabra.conventions;
