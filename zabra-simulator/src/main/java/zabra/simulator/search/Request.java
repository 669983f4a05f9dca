package zabra.simulator.search;

import java.util.Arrays;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import zabra.protocol.OpCode;
import zabra.simulator.check.Operation;
import zabra.simulator.client.ScriptedClient;
import zabra.simulator.machine.Ensembles;
import zabra.simulator.machine.MachineOptions;

/** The requests of scripts. A new one needs one more constant here. */
enum Request {
    CREATE(Request.PATH, ScriptedClient::create),
    EPHEMERAL(Request.PATH, ScriptedClient::createEphemeral),
    SEQUENTIAL(Request.PATH, ScriptedClient::createSequential),
    SET(Request.PATH, ScriptedClient::set),
    /** Sets a large value, which is mostly zeros. */
    FILL(Request.PATH, (client, path) -> client.set(path, MachineOptions.LARGE_BYTES)),
    DELETE(Request.PATH, ScriptedClient::delete),
    /** Sets the znode, and creates a sequential child of it. */
    MULTI(Request.PATH, ScriptedClient::multi),
    /** A read is linearizable in {@code /tree}. */
    GET(Request.PATH, (client, path) -> client.get(path, false)),
    WATCH(Request.PATH, (client, path) -> client.read(OpCode.EXISTS, path, true)),
    WATCH_CHILDREN(Request.PATH, (client, path) -> client.read(OpCode.GET_CHILDREN2, path, true)),
    SYNC(Request.PATH, ScriptedClient::sync),
    /** Makes these servers the voters: {@code s1,s2}. */
    MEMBERS("s[1-4](,s[1-4])*", (client, names) -> client.reconfigure(members(names))),
    /** Closes the session. The client soon opens another. */
    CLOSE("", (client, _) -> client.closeSession());

    /** The model does not know the rules for {@code /zookeeper}. */
    private static final String PATH = "(?!/zookeeper(/|$))(/[\\w-]+)+";

    private final String argument;

    @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
    private final BiFunction<ScriptedClient, String, Operation> send;

    Request(String argument, BiFunction<ScriptedClient, String, Operation> send) {
        this.argument = argument;
        this.send = send;
    }

    boolean accepts(String text) {
        return text.matches(argument);
    }

    /** What {@link #accepts} wants, for an error message. */
    String expected() {
        return switch (this) {
            case MEMBERS -> "servers from s1 to s4, such as s1,s2";
            case CLOSE -> "no argument";
            default -> "a path of letters, digits, _ and - outside /zookeeper, such as /a";
        };
    }

    Operation send(ScriptedClient client, String text) {
        return send.apply(client, text);
    }

    private static String members(String names) {
        return Arrays.stream(names.replace("s", "").split(",", -1))
                .map(sid -> "server." + sid + "=" + Ensembles.candidate(Long.parseLong(sid)))
                .collect(Collectors.joining(","));
    }
}
