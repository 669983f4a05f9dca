package zabra.bench.crowd;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import zabra.json.JsonFormat;

/** The named results of a scenario, in order. Not thread-safe. */
public final class Measurements {
    private final Map<String, Double> numbers = new LinkedHashMap<>();

    void put(String name, double number) {
        numbers.put(name, number);
    }

    /**
     * The result with this name.
     *
     * @throws IllegalArgumentException where nothing was
     */
    public double get(String name) {
        Double number = numbers.get(name);
        if (number == null) {
            throw new IllegalArgumentException("nothing is called " + name + " in " + numbers);
        }
        return number;
    }

    /** One JSON object without an end of line. */
    public String json() {
        return JsonFormat.SPACED.write(numbers);
    }

    /** The median; NaN if there are no values. */
    static double median(double[] values) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        int half = sorted.length / 2;
        if (sorted.length == 0) {
            return Double.NaN;
        }
        return sorted.length % 2 == 1 ? sorted[half] : (sorted[half - 1] + sorted[half]) / 2;
    }
}
