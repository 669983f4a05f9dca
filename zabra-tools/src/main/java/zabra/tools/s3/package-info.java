/** What backups need of S3. This package loads AWS's SDK, and does not use its classes. */
package zabra.tools.s3;
