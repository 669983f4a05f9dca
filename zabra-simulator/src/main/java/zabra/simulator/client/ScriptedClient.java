package zabra.simulator.client;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import zabra.consensus.quorum.Member;
import zabra.peer.access.StoredAccess;
import zabra.peer.tenant.LimitText;
import zabra.protocol.Acl;
import zabra.protocol.OpCode;
import zabra.simulator.check.Checks;
import zabra.simulator.check.Operation;
import zabra.simulator.world.World;

/** A simulated client that sends the requests of a script instead of random ones. */
public final class ScriptedClient {

    private final SimulatedClient client;
    private final Script script;

    public ScriptedClient(
            String name, World world, Checks checks, String server, int timeoutMillis) {
        this(name, world, checks, List.of(server), timeoutMillis);
    }

    /** A client that dials any of these servers. */
    public ScriptedClient(
            String name, World world, Checks checks, List<String> hosts, int timeoutMillis) {
        List<String> servers = hosts.stream().map(host -> host + ":client").toList();
        client =
                new SimulatedClient(
                        name, world, checks, servers, timeoutMillis, 0, true, List.of());
        script = new Script(name, world.dice().named(name));
        client.dial();
    }

    public boolean isConnected() {
        return client.isConnected();
    }

    /** 0 while it has no session. */
    public long sessionId() {
        return client.sessionId();
    }

    public String name() {
        return client.name();
    }

    public void setXids(SimulatedClient.Xids xids) {
        client.setXids(xids);
    }

    /** Closes the connection. What was sent on it still arrives. */
    public void leave() {
        client.leave();
    }

    /** Leaves for good, and lets its session expire. */
    public void walkAway() {
        client.walkAway();
    }

    /** Leaves for good, but keeps asking its server for the session in that way. */
    public void walkAway(Knock knock) {
        client.walkAway(knock);
    }

    /** Leaves, and returns to the session at that server. */
    public void moveTo(String server, int timeoutMillis) {
        client.moveTo(server + ":client", timeoutMillis);
    }

    public Operation create(String path) {
        return client.ask(script.createParent(path));
    }

    public Operation set(String path) {
        return client.ask(script.setData(path));
    }

    /** The value is filled up with zeros. */
    public Operation set(String path, int bytes) {
        byte[] text = script.value();
        byte[] data = new byte[bytes];
        // Zeros would take no room in a saved copy.
        new SplittableRandom(bytes).nextBytes(data);
        System.arraycopy(text, 0, data, 0, Math.min(text.length, bytes));
        return client.ask(Requests.setData(path, data, Requests.ANY_VERSION));
    }

    public Operation createEphemeral(String path) {
        return client.ask(script.create(path, Script.EPHEMERAL));
    }

    public Operation createSequential(String path) {
        return client.ask(script.create(path, Script.SEQUENTIAL));
    }

    public Operation delete(String path) {
        return client.ask(Script.delete(path));
    }

    /** Sets the znode, and creates a sequential child of it. */
    public Operation multi(String path) {
        return client.ask(script.multi(path, path + "/n-"));
    }

    public Operation closeSession() {
        return client.ask(Script.closeSession());
    }

    public Operation sync(String path) {
        return client.ask(Script.sync(path));
    }

    public Operation get(String path, boolean watch) {
        return read(OpCode.GET_DATA, path, watch);
    }

    /** For the reads whose record is a path and a watch. */
    public Operation read(OpCode op, String path, boolean watch) {
        return client.ask(Requests.read(op, path, watch));
    }

    public Operation getEphemerals(String prefix) {
        return client.ask(Requests.ofPath(OpCode.GET_EPHEMERALS, prefix));
    }

    /** Sets the first limits of tenants. */
    public Operation createLimits(String text) {
        byte[] data = text.getBytes(StandardCharsets.UTF_8);
        return client.askAsSuperUser(
                Requests.create(OpCode.CREATE, LimitText.PATH, data, Acl.OPEN, 0));
    }

    /** Empties the limits of tenants and the access rules, if there are any. */
    public List<Operation> liftRestrictions() {
        return Stream.of(LimitText.PATH, StoredAccess.PATH)
                .map(path -> client.askAsSuperUser(Script.delete(path)))
                .toList();
    }

    public Operation reconfigure(String members) {
        return client.askAsSuperUser(Requests.reconfig(null, null, members));
    }

    public Operation addMember(Member member) {
        return client.askAsSuperUser(
                Requests.reconfig("server." + member.sid() + "=" + member, null, null));
    }
}
