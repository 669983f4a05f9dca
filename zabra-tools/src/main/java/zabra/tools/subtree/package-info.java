/**
 * Reads subtrees from ensembles, past trees and export files, compares them, and writes them into
 * an ensemble.
 */
package zabra.tools.subtree;
