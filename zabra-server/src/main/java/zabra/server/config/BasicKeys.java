package zabra.server.config;

import static zabra.server.config.ConfigKey.Trait.LOWERS_PROTECTION;
import static zabra.server.config.ConfigKey.Trait.PROTECTS;
import static zabra.server.config.Proof.CLIENTS;
import static zabra.server.config.Proof.NONE;
import static zabra.server.config.Proof.START;
import static zabra.server.config.Values.atLeast;
import static zabra.server.config.Values.bindAddress;
import static zabra.server.config.Values.directory;
import static zabra.server.config.Values.list;
import static zabra.server.config.Values.port;
import static zabra.server.config.Values.trueOrFalse;
import static zabra.server.config.Values.whole;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import zabra.server.config.ConfigKey.Applied;

/** The keys that nearly every server sets. */
final class BasicKeys {
    static final KeyGroup KEYS = new KeyGroup("Basic settings");

    static final Applied<Path> DATA_DIR =
            KEYS.plain("dataDir", directory(), null)
                    .showsDefault("required")
                    .provedBy(START)
                    .means("directory of the snapshots, in its subdirectory `version-2`");
    static final Applied<Path> DATA_LOG_DIR =
            KEYS.plain("dataLogDir", directory(), null)
                    .showsDefault("`dataDir`")
                    .provedBy(START)
                    .means("directory of the transaction log, in its subdirectory `version-2`");
    static final Applied<Integer> CLIENT_PORT =
            KEYS.plain("clientPort", port(), 0)
                    .provedBy(CLIENTS)
                    .means(
                            "port for clients; it uses TLS only with `tls.certificate` or"
                                    + " `client.portUnification`; 0: none");
    static final Applied<String> CLIENT_PORT_ADDRESS =
            KEYS.plain("clientPortAddress", bindAddress(), "")
                    .showsDefault("any")
                    .with(PROTECTS)
                    .provedBy(CLIENTS)
                    .means("address of that port; empty: only this machine can connect");
    static final Applied<Integer> CLIENT_PORT_BACKLOG =
            KEYS.plain("clientPortListenBacklog", atLeast(-1, ""), -1)
                    .provedBy(START)
                    .means("length of the listen queue; -1: the system's default");

    /** Twenty ticks must fit an int. */
    static final Applied<Integer> TICK_TIME =
            KEYS.plain("tickTime", whole(1, Integer.MAX_VALUE / 20, "(ms)"), 3000)
                    .provedBy(NONE)
                    .means("time unit, in ms");

    static final Applied<List<String>> WHITELIST =
            KEYS.prefixed(
                            "4lw.commands.whitelist",
                            list("four-letter words, separated by commas, or *"),
                            List.of())
                    .with(LOWERS_PROTECTION)
                    .live()
                    .provedBy(START)
                    .means("allowed four-letter words beside `srvr`; `*`: all");
    static final Applied<Boolean> STRICT =
            KEYS.own("config.strict", trueOrFalse(), null)
                    .showsDefault("not set")
                    .provedBy(START)
                    .means(
                            "true: every unknown key stops the start; false: only a misspelt switch"
                                    + " that keeps clients out does, see"
                                    + " [above](#coming-from-zookeeper)");

    static final Applied<Boolean> WATCH =
            KEYS.own("config.watch", trueOrFalse(), false)
                    .provedBy(START)
                    .means(
                            "the server [reloads](reload.md#without-a-command) its files when they"
                                    + " change, and asks for no confirmation");

    private BasicKeys() {}

    static WordsConfig words(Settings settings) {
        Set<String> words = new TreeSet<>(settings.get(WHITELIST));
        words.add("srvr");
        if (settings.get(SessionKeys.READ_ONLY_MODE)) {
            words.add("isro");
        }
        return new WordsConfig(words);
    }
}
