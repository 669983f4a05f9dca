/** Runs a server as the whole process: logging, JVM settings, signals and the exit code. */
package zabra.cli.launcher;
