/** A client for S3: its settings, its keys and roles, and the four requests that backups need. */
package zabra.tools.s3;
