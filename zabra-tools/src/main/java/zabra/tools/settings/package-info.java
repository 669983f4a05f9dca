/** Tells a wrong setting from a failure that may pass. */
package zabra.tools.settings;
