/**
 * Shows and changes the members of a running ensemble. A {@code ChangeRequest} is what the user
 * typed, a {@code MembershipChange} is its effect on the members, and {@code ChangeRunner} makes
 * it.
 */
package zabra.tools.ensemble;
