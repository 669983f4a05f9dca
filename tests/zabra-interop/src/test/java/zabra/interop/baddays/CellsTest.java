package zabra.interop.baddays;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CellsTest {
    @Test
    void everyPairOfValuesOccurs() {
        List<List<? extends Enum<?>>> factors = new ArrayList<>();
        factors.add(List.of(Harm.values()));
        factors.add(List.of(Role.values()));
        for (int i = 0; i < State.values().length; i += 2) {
            factors.add(List.of(State.values()).subList(i, i + 2));
        }
        List<List<String>> cells =
                Cells.all().stream().map(cell -> List.of(cell.title().split("[/,]", -1))).toList();

        assertThat(cells)
                .hasSize(Harm.values().length * Role.values().length)
                .allMatch(words -> words.size() == factors.size());
        for (int i = 0; i < factors.size(); i++) {
            for (Enum<?> a : factors.get(i)) {
                for (Enum<?> b : factors.subList(0, i).stream().flatMap(List::stream).toList()) {
                    assertThat(cells)
                            .as("%s with %s", a, b)
                            .anyMatch(words ->
                                    words.containsAll(List.of(Cell.word(a), Cell.word(b))));
                }
            }
        }
    }
}
