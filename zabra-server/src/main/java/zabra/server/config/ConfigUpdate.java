package zabra.server.config;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import zabra.consensus.quorum.InvalidMembershipException;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.storage.DurableFiles;

/**
 * Updates {@code zoo.cfg} when the members of the ensemble change, as ZooKeeper does: the members
 * are in a file of their own, {@code zoo.cfg.dynamic.VERSION}, and {@code dynamicConfigFile} names
 * it. ZooKeeper starts with these files, too. All other lines stay as they are, with their
 * comments. One thread.
 */
public final class ConfigUpdate {
    private static final String POINTER = "dynamicConfigFile";
    private static final String DYNAMIC = ".dynamic.";
    private static final String NEXT = DYNAMIC + "next";

    private final Path file;
    private final long sid;
    private final boolean advertised;

    /**
     * @param file {@code zoo.cfg}
     * @param sid the number of this server
     * @param advertised whether {@code clientPort} says where this server listens, even if its line
     *     has an address for clients
     */
    public ConfigUpdate(Path file, long sid, boolean advertised) {
        this.file = file;
        this.sid = sid;
        this.advertised = advertised;
    }

    /**
     * The change of the members that a ZooKeeper had logged when it was stopped, and that was
     * perhaps not committed. The next leader must finish it.
     *
     * @param file {@code zoo.cfg}
     * @param present the members in force
     * @throws IOException if there is one that cannot be read
     */
    public static Optional<Membership> proposed(Path file, Membership present) throws IOException {
        Path next = Path.of(file.toAbsolutePath() + NEXT);
        if (!Files.exists(next)) {
            return Optional.empty();
        }
        try {
            return Optional.of(Membership.parse(TextFile.read(next).text()))
                    .filter(members -> members.version() > present.version());
        } catch (InvalidMembershipException e) {
            throw new IOException(next + ": " + e.getMessage(), e);
        }
    }

    /**
     * Writes the members that are in force. A server that is none of them keeps its files, because
     * it could not start with others.
     *
     * @return whether the files were changed
     * @throws IOException if they cannot be
     */
    public boolean write(Membership present) throws IOException {
        Member self = present.members().get(sid);
        if (self == null || present.version() == 0) {
            return false;
        }
        // The file may be a link.
        Path place = file.toRealPath();
        TextFile read = TextFile.read(place);
        String before = read.text();
        Path members = membersFile(present);
        if (proposed(file, present).isEmpty()) {
            Files.deleteIfExists(Path.of(file.toAbsolutePath() + NEXT));
        }
        if (Files.exists(members) && edit(before, members, Set.of()).equals(before)) {
            // The server started with these files, or has written them already. It may have been
            // killed before the last sync.
            DurableFiles.sync(place.getParent());
            return false;
        }
        String after = edit(before, members, advertised ? Set.of() : replacedKeys(self));
        // zoo.cfg comes last, so that it never names a file that a power cut has taken.
        replace(members, present.lines().strip(), place);
        if (hasMembers(before)) {
            DurableFiles.replaceLike(
                    place, Path.of(file.toAbsolutePath() + ".bak"), out -> Files.copy(place, out));
        }
        replace(place, (read.hasMark() ? TextFile.MARK : "") + after, place);
        return true;
    }

    /** The file that {@link #write} puts these members in. */
    public Path membersFile(Membership members) {
        return Path.of(file.toAbsolutePath() + DYNAMIC + Long.toHexString(members.version()));
    }

    /** Sets the keys that let one voter run as an ensemble, and add others. */
    public void allowSingleVoter() throws IOException {
        Path place = file.toRealPath();
        TextFile read = TextFile.read(place);
        StringBuilder text = new StringBuilder(read.hasMark() ? TextFile.MARK : "");
        for (String line : ConfigFile.lines(read.text())) {
            if (!Set.of("standaloneEnabled", "reconfigEnabled").contains(ConfigFile.key(line))) {
                text.append(line);
            }
        }
        replace(place, text + "\nstandaloneEnabled=false\nreconfigEnabled=true\n", place);
    }

    /**
     * An address key stays unless the line has a host, so that the port is not opened on more
     * networks.
     */
    private static Set<String> replacedKeys(Member self) {
        Set<String> keys = new HashSet<>();
        Map.of("clientPort", self.client(), "secureClientPort", self.secureClient())
                .forEach((key, address) -> {
                    address.ifPresent(_ -> keys.add(key));
                    address.filter(at -> !at.isWildcard())
                            .ifPresent(_ -> keys.add(key + "Address"));
                });
        return keys;
    }

    private static boolean hasMembers(String text) throws IOException {
        for (String line : ConfigFile.lines(text)) {
            if (isOfMembership(ConfigFile.key(line))) {
                return true;
            }
        }
        return false;
    }

    /**
     * The text of {@code zoo.cfg} that names this file of members.
     *
     * @param replaced the keys whose values are in the server's line
     */
    static String edit(String text, Path members, Set<String> replaced) throws IOException {
        String pointer = POINTER + "=" + escaped(members.toString()) + "\n";
        StringBuilder edited = new StringBuilder();
        boolean named = false;
        for (String line : ConfigFile.lines(text)) {
            String key = ConfigFile.key(line);
            boolean moved = key.equals(POINTER) || isOfMembership(key);
            if (moved && !named) {
                edited.append(pointer);
                named = true;
            }
            if (!moved && !key.equals("peerType") && !replaced.contains(key)) {
                edited.append(line);
            }
        }
        if (!named) {
            if (!edited.isEmpty() && edited.charAt(edited.length() - 1) != '\n') {
                edited.append('\n');
            }
            edited.append(pointer);
        }
        return edited.toString();
    }

    /** Escapes a value for a Latin-1 properties file. */
    private static String escaped(String value) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < value.length(); i++) {
            char letter = value.charAt(i);
            if (letter == '\\') {
                text.append("\\\\");
            } else if (letter > 0x7e) {
                text.append(String.format("\\u%04x", (int) letter));
            } else {
                text.append(letter);
            }
        }
        return text.toString();
    }

    private static void replace(Path target, String text, Path like) throws IOException {
        DurableFiles.replaceLike(
                like, target, out -> out.write(text.getBytes(StandardCharsets.ISO_8859_1)));
    }

    private static boolean isOfMembership(String key) {
        return IndexedKeys.isOfMembership(key) || OtherSpellings.isOfMembership(key);
    }
}
