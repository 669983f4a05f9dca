package zabra.simulator;

import java.util.function.Consumer;
import zabra.simulator.machine.Tampering;

/**
 * What to simulate; the seed decides all the rest.
 *
 * @param seed of all chance
 * @param servers how many; 0: as the seed says
 * @param faultyMillis how long faults happen, in virtual time; then all is healed
 * @param losesDisks whether some servers of an ensemble lose their disks during that time
 * @param damagesFiles whether files are damaged instead, also those of a single server; the members
 *     then never change
 * @param runsRecipes whether applications run the client library and its recipes
 * @param hasOperator whether an operator restores, rescues and goes back instead
 * @param runsCanary whether the canary is the only client, and the only judge
 * @param tampering stands between the servers and their world
 * @param trace gets every line of the trace; null for nobody
 */
public record SimulationOptions(
        long seed,
        int servers,
        long faultyMillis,
        boolean losesDisks,
        boolean damagesFiles,
        boolean runsRecipes,
        boolean hasOperator,
        boolean runsCanary,
        Tampering tampering,
        Consumer<String> trace) {
    public static final long FAULTY_MILLIS_DEFAULT = 30_000;

    /** Of a seed, with the defaults of all else. */
    public static SimulationOptions of(long seed) {
        return new SimulationOptions(
                seed,
                0,
                FAULTY_MILLIS_DEFAULT,
                false,
                false,
                false,
                false,
                false,
                Tampering.NONE,
                null);
    }

    public SimulationOptions withServers(int count) {
        return new SimulationOptions(
                seed,
                count,
                faultyMillis,
                losesDisks,
                damagesFiles,
                runsRecipes,
                hasOperator,
                runsCanary,
                tampering,
                trace);
    }

    public SimulationOptions withFaultyMillis(long millis) {
        return new SimulationOptions(
                seed,
                servers,
                millis,
                losesDisks,
                damagesFiles,
                runsRecipes,
                hasOperator,
                runsCanary,
                tampering,
                trace);
    }

    public SimulationOptions withLostDisks(boolean loses) {
        return new SimulationOptions(
                seed,
                servers,
                faultyMillis,
                loses,
                damagesFiles,
                runsRecipes,
                hasOperator,
                runsCanary,
                tampering,
                trace);
    }

    public SimulationOptions withDamagedFiles(boolean damages) {
        return new SimulationOptions(
                seed,
                servers,
                faultyMillis,
                losesDisks,
                damages,
                runsRecipes,
                hasOperator,
                runsCanary,
                tampering,
                trace);
    }

    public SimulationOptions withRecipes(boolean runs) {
        return new SimulationOptions(
                seed,
                servers,
                faultyMillis,
                losesDisks,
                damagesFiles,
                runs,
                hasOperator,
                runsCanary,
                tampering,
                trace);
    }

    public SimulationOptions withOperator(boolean has) {
        return new SimulationOptions(
                seed,
                servers,
                faultyMillis,
                losesDisks,
                damagesFiles,
                runsRecipes,
                has,
                runsCanary,
                tampering,
                trace);
    }

    public SimulationOptions withCanary(boolean runs) {
        return new SimulationOptions(
                seed,
                servers,
                faultyMillis,
                losesDisks,
                damagesFiles,
                runsRecipes,
                hasOperator,
                runs,
                tampering,
                trace);
    }

    public SimulationOptions withTampering(Tampering planted) {
        return new SimulationOptions(
                seed,
                servers,
                faultyMillis,
                losesDisks,
                damagesFiles,
                runsRecipes,
                hasOperator,
                runsCanary,
                planted,
                trace);
    }

    public SimulationOptions withTrace(Consumer<String> sink) {
        return new SimulationOptions(
                seed,
                servers,
                faultyMillis,
                losesDisks,
                damagesFiles,
                runsRecipes,
                hasOperator,
                runsCanary,
                tampering,
                sink);
    }

    /** Whether the clients use the client library, which needs ephemerals and has no login. */
    boolean usesLibrary() {
        return runsRecipes || runsCanary;
    }

    /** The command that does this again. */
    public String command() {
        return "bin/zabra simulate --seed "
                + seed
                + (losesDisks ? " --lose-disks" : "")
                + (runsRecipes ? " --recipes" : "")
                + (hasOperator ? " --operator" : "")
                + (runsCanary ? " --canary" : "")
                + (damagesFiles ? " --damage-files" : "")
                + (servers == 0 ? "" : " --servers " + servers)
                + (faultyMillis == FAULTY_MILLIS_DEFAULT ? "" : " --millis " + faultyMillis);
    }
}
