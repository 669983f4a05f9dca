/**
 * The programs that bench/daily times, each in a new JVM. That script compiles this package by
 * itself, so these classes may use only the client and the test kit of the project.
 */
package zabra.interop.daily;
