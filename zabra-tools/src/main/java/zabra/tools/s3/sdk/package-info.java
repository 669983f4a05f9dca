/** Sets up the clients of AWS's SDK with the settings that docs/s3.md describes. */
package zabra.tools.s3.sdk;
