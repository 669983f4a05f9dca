/** Gives stopped servers a new start: at a past moment, or without their lost quorum. */
package zabra.tools.recovery;
