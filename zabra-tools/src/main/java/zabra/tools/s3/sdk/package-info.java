/** The only code that uses AWS's SDK. It runs in a class loader of its own. */
package zabra.tools.s3.sdk;
