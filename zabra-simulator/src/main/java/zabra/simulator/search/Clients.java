package zabra.simulator.search;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import zabra.protocol.ErrorCode;
import zabra.simulator.check.Operation;
import zabra.simulator.check.Violation;
import zabra.simulator.client.ScriptedClient;

/**
 * Performs the steps of a schedule's clients. A fault does not stop a script: a step gives up after
 * a while, and a client without a connection tries the next server.
 */
final class Clients {
    /** As in a simulation. */
    private static final long SERVED_WITHIN_MILLIS = 60_000;

    private final SmallEnsemble ensemble;
    private final Map<String, ScriptedClient> clients = new TreeMap<>();

    /** Where each client went last. */
    private final Map<String, Step.Connect> places = new TreeMap<>();

    private long patienceMillis;

    Clients(SmallEnsemble ensemble, Pace pace) {
        this.ensemble = ensemble;
        this.patienceMillis = pace.patienceMillis();
    }

    void connect(Step.Connect step) {
        places.put(step.client(), step);
        ScriptedClient client = clients.get(step.client());
        if (client == null) {
            client = ensemble.client(step.client(), step.server(), step.sessionMillis());
            clients.put(step.client(), client);
        } else {
            client.moveTo(step.server(), step.sessionMillis());
        }
        boolean _ = ensemble.runUntil(client::isConnected, patienceMillis);
    }

    /** A client whose schedule does not say where it connects begins at the first server. */
    static Step.Connect byDefault(String name) {
        return new Step.Connect(name, "s1", Step.SESSION_MILLIS);
    }

    ScriptedClient get(String name) {
        if (!clients.containsKey(name)) {
            connect(byDefault(name));
        }
        return clients.get(name);
    }

    /** Returns null if the client has found no server. */
    Operation send(Step.Send step) {
        ScriptedClient client = get(step.client());
        if (!client.isConnected()) {
            Step.Connect last = places.get(step.client());
            int next =
                    Integer.parseInt(last.server().substring(1)) % ensemble.machines().size() + 1;
            connect(new Step.Connect(step.client(), "s" + next, last.sessionMillis()));
        }
        if (!client.isConnected()) {
            return null;
        }
        Operation operation = step.request().send(client, step.argument());
        if (step.waits()) {
            boolean _ = ensemble.runUntil(() -> !operation.isOpen(), patienceMillis);
        }
        return operation;
    }

    /** Each client must be able to write, unless the rule stops to apply. */
    void checkServed(String rule, BooleanSupplier applies) {
        patienceMillis = Pace.USUAL.patienceMillis();
        long deadline = ensemble.world().time().nowMillis() + SERVED_WITHIN_MILLIS;
        for (String name : clients.keySet()) {
            Step.Send write = new Step.Send(name, Request.SEQUENTIAL, "/healed-", true);
            for (Operation sent = send(write); !isServed(sent); sent = send(write)) {
                if (!applies.getAsBoolean()) {
                    return;
                } else if (ensemble.world().time().nowMillis() > deadline) {
                    throw new Violation(rule, name + " cannot write: " + sent);
                }
            }
        }
    }

    /** A full tree refuses the write. The model checks that it was full. */
    private static boolean isServed(Operation write) {
        return write != null && (write.isOk() || write.error() == ErrorCode.SYSTEMERROR.code());
    }
}
