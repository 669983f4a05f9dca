/**
 * The commands that read the past and bring it back: export, import, diff, undo, verify and rescue.
 */
package zabra.cli.history;
