/**
 * The configuration, read at a start or a reload from {@code zoo.cfg}, system properties,
 * environment and command line into immutable records, one per concern.
 *
 * <p>Invariants: every key is declared once as applied ({@link KeyGroup}), accepted without effect
 * ({@link IgnoredKeys}) or refused ({@link RefusedKeys}). What ZooKeeper starts with means the same
 * here, or is refused; it never lowers a protection that was in force there. A value is checked
 * before any socket or file is opened, and an error names the key, where it was given, what was
 * given, what is allowed and how to fix it. Secrets never appear in a message or a dump.
 *
 * <p>Precedence: command line, then environment, then file, then system property. Everything here
 * is immutable and used by the starting thread.
 */
package zabra.server.config;
