package zabra.server.config;

import static zabra.server.config.ConfigWarning.Kind.GIVEN_TWICE;
import static zabra.server.config.ConfigWarning.Kind.NO_EFFECT;
import static zabra.server.config.ConfigWarning.Kind.OTHER_SPELLING;
import static zabra.server.config.ConfigWarning.Kind.SYNTAX;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import zabra.server.config.ConfigKey.Applied;

/**
 * Reads the lines of {@code zoo.cfg}. Each line that ZooKeeper ignores gets a warning that says
 * whether it has an effect here.
 */
final class ZooCfg {
    private final Path file;
    private final Settings settings;
    private final IndexedKeys families;
    private final List<RawSetting> unknown = new ArrayList<>();

    private ZooCfg(Path file, Settings settings, IndexedKeys families) {
        this.file = file;
        this.settings = settings;
        this.families = families;
    }

    /**
     * Overrides the system properties, which must be in the settings already.
     *
     * @return the lines with unknown keys
     */
    static List<RawSetting> take(Path file, Settings settings, IndexedKeys families)
            throws ConfigException {
        ZooCfg lines = new ZooCfg(file, settings, families);
        for (RawSetting given : entries(file)) {
            Optional<RawSetting> respelled = OtherSpellings.respell(given);
            respelled.ifPresent(line ->
                    settings.warn(
                            OTHER_SPELLING,
                            given.setting(),
                            given.place() + OtherSpellings.warning(line)));
            lines.take(respelled.orElse(given));
        }
        return lines.unknown;
    }

    private static List<RawSetting> entries(Path file) throws ConfigException {
        if (Files.notExists(file)) {
            // Earlier releases deleted the file before they renamed the new one.
            Path left = Path.of(file + ".tmp");
            throw new ConfigException(
                    List.of(
                            file
                                    + " file is missing; give the path of a zoo.cfg"
                                    + (Files.exists(left)
                                            ? ". An interrupted update has left "
                                                    + left
                                                    + ": rename it"
                                            : "")));
        }
        if (Files.isDirectory(file)) {
            throw new ConfigException(
                    List.of(file + " is a directory; give the path of a zoo.cfg"));
        }
        try {
            return ConfigFile.read(file);
        } catch (IOException e) {
            throw new ConfigException(List.of(file + " cannot be read: " + e.getMessage()));
        } catch (IllegalArgumentException e) {
            throw new ConfigException(List.of(e.getMessage()));
        }
    }

    private void take(RawSetting given) {
        ConfigKey known = KeyCatalog.inFile(given.name());
        if (known == null && !families.take(given) && !isMisnamed(given)) {
            unknown.add(given);
            return;
        }
        settings.warnOfNote(given);
        if (known != null) {
            settings.noteLine(known, given);
        }
        if (known != null && counts(known, given)) {
            put(known, given);
        }
    }

    /** Whether a line with a known key has effect, though ZooKeeper may ignore it. */
    private boolean counts(ConfigKey known, RawSetting given) {
        boolean onlyProperty = known.names().isOnlyProperty();
        if (!(known instanceof Applied<?> key) || !(onlyProperty || given.behindMark())) {
            return true;
        }
        RawSetting before = settings.all().get(known);
        if (onlyProperty && before != null && !isOfThisFile(before)) {
            settings.warn(
                    NO_EFFECT,
                    given.setting(),
                    given.place()
                            + " has no effect, because of "
                            + before.origin()
                            + "="
                            + before.value()
                            + ", as in ZooKeeper");
            return false;
        }
        String reason =
                onlyProperty
                        ? "ZooKeeper reads it only from its command line, as -D" + given.name()
                        : "ZooKeeper does not see it behind the byte-order mark of the file";
        boolean counts = !given.behindMark() || !key.has(ConfigKey.Trait.LOWERS_PROTECTION);
        settings.warn(
                SYNTAX,
                given.name(),
                given.place()
                        + (counts ? " takes effect here; " : " has no effect here either; ")
                        + reason
                        + (counts
                                ? ""
                                : "; to apply it, set " + KeyCatalog.variable(given.name())));
        return counts;
    }

    private void put(ConfigKey known, RawSetting given) {
        RawSetting before = settings.all().get(known);
        if (before != null && isOfThisFile(before)) {
            settings.warn(
                    GIVEN_TWICE,
                    given.setting(),
                    given.place() + " is given twice; this line is used, not " + before.origin());
        }
        settings.put(known, given);
    }

    private boolean isOfThisFile(RawSetting given) {
        return given.origin().startsWith(file + ":");
    }

    /** Names that ZooKeeper ignores in a file, though its manual has them. */
    private boolean isMisnamed(RawSetting given) {
        ConfigKey meant = KeyCatalog.named(given.name());
        if (meant == null && !given.name().startsWith(ConfigKey.Names.PREFIX)) {
            return false;
        }
        settings.warn(
                NO_EFFECT,
                given.setting(),
                settings.withDanger(
                        given,
                        given.place()
                                + " has no effect: ZooKeeper ignores this name in a file"
                                + (meant instanceof Applied<?>
                                        ? "; to apply it, write " + meant.names().key()
                                        : "")));
        return true;
    }
}
