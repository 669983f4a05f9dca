/**
 * The one command, {@code bin/zabra}: a class per subcommand, each with help, examples and exit
 * codes. To add one, extend {@link zabra.cli.terminal.Subcommand}, and name the class in {@code
 * ZabraCommand}.
 *
 * <p>Exit codes are the reference's where it has them: 0 done or stopped as asked, 1 something
 * failed that should not have, 2 wrong arguments or configuration, 3 a data directory that cannot
 * be used.
 */
package zabra.cli;
