/** Does what the documents tell a reader to type. */
package zabra.interop.manual;
