/** One half of a cycle of packages, planted to be found. */
package zabra.conventions.bad.here;
