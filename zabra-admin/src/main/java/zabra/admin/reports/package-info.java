/** The arguments and replies of the administrative operations, as records. */
package zabra.admin.reports;
