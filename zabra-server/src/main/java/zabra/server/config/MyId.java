package zabra.server.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import zabra.server.config.ConfigException.Kind;

/** Reads this server's id from the file {@code myid} in {@code dataDir}. */
final class MyId {
    private MyId() {}

    /** Reads the id; empty if an error was reported. */
    static OptionalLong read(Path dataDir, ServerLines servers, Settings settings) {
        Path file = dataDir.resolve("myid");
        String remedy =
                "; write this server's number, one of "
                        + servers.names()
                        + ", into it; the number is the N of the line that has this machine's"
                        + " address";
        String first;
        try {
            if (Files.notExists(file)) {
                settings.problem(Kind.MYID_MISSING, file + ": myid file is missing" + remedy);
                return OptionalLong.empty();
            }
            first = TextFile.firstLine(file);
        } catch (IOException e) {
            settings.problem(Kind.MYID_WRONG, file + ": cannot be read: " + e.getMessage());
            return OptionalLong.empty();
        }
        long sid;
        try {
            sid = Long.parseLong(first);
        } catch (NumberFormatException e) {
            settings.problem(
                    Kind.MYID_WRONG, file + ": serverid " + first + " is not a number" + remedy);
            return OptionalLong.empty();
        }
        if (!servers.members().containsKey(sid)) {
            settings.problem(
                    Kind.MYID_WRONG,
                    file
                            + ": My id "
                            + sid
                            + " not in the peer list: "
                            + servers.names()
                            + " ("
                            + servers.place()
                            + "); add a line server."
                            + sid
                            + "=…, or correct the file");
            return OptionalLong.empty();
        }
        return OptionalLong.of(sid);
    }

    /** The id from {@code member.name}; empty if no server line has it. */
    static OptionalLong named(IdentityConfig identity, ServerLines servers, Settings settings) {
        long sid = identity.member().getAsLong();
        if (!servers.has(sid)) {
            settings.problem(
                    settings.say(
                            EnsembleKeys.MEMBER_NAME,
                            "makes this server "
                                    + sid
                                    + ", which is not in the peer list: "
                                    + servers.names()
                                    + " ("
                                    + servers.place()
                                    + "); add a line server."
                                    + sid
                                    + "=…, or correct member.first"));
            return OptionalLong.empty();
        }
        return identity.member();
    }
}
