package zabra.simulator.search;

import java.util.List;

/**
 * How much to search.
 *
 * @param scripts names from {@link #allScripts}
 * @param faults every placement of up to so many is tried: 0, 1 or 2
 * @param slice only one in so many placements of each fault is tried
 * @param sample the number of schedules with three faults, for each script
 * @param seed chooses the slice and the sample
 * @param threads the results do not depend on them
 */
public record SearchOptions(
        List<String> scripts, int faults, int slice, int sample, long seed, int threads) {
    public static final int SAMPLE_DEFAULT = 2_000;

    /** The search keeps a list of the parts of a sample in memory. */
    private static final int SAMPLE_MAX = 10_000_000;

    /**
     * @throws IllegalArgumentException for an unknown script, or a number out of its range
     */
    public SearchOptions {
        for (String script : scripts) {
            if (!allScripts().contains(script)) {
                throw new IllegalArgumentException(
                        "the script " + script + " is none of " + allScripts());
            }
        }
        if (faults < 0 || faults > 2 || slice < 1 || sample < 0 || sample > SAMPLE_MAX) {
            throw new IllegalArgumentException(
                    "--faults 0 to 2, --slice from 1, --sample 0 to " + SAMPLE_MAX);
        }
    }

    public static List<String> allScripts() {
        return Script.ALL.stream().map(Script::name).toList();
    }
}
