/** The status model. {@code metrics} fills it, and the views for operators only read it. */
package zabra.server.status;
