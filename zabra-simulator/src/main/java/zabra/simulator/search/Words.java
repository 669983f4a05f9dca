package zabra.simulator.search;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** How a schedule writes the constants of an enum: {@code CUT_OFF} is {@code cut-off}. */
final class Words {
    private Words() {}

    static String of(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static List<String> all(Enum<?>[] constants) {
        return Arrays.stream(constants).map(Words::of).toList();
    }

    static <E extends Enum<E>> Optional<E> find(E[] constants, String word) {
        return Arrays.stream(constants).filter(each -> of(each).equals(word)).findFirst();
    }

    static <E extends Enum<E>> E parse(E[] constants, String word) {
        return find(constants, word)
                .orElseThrow(
                        () -> new IllegalArgumentException(word + " is none of " + all(constants)));
    }
}
