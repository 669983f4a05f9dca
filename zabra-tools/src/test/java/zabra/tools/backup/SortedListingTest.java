package zabra.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SortedListingTest {
    private final List<String> seen = new ArrayList<>();
    private final SortedListing listing = new SortedListing("s", 3, entry -> seen.add(entry.key()));

    private void add(String... keys) throws IOException {
        for (String key : keys) {
            listing.add(new ObjectStore.Entry(key, 1));
        }
    }

    @Test
    void sortsAnUnsortedListingOfAnyLength() throws IOException {
        add("a/2", "a/1", "a/4", "a/5", "a/3");
        listing.finish();
        assertThat(seen).containsExactly("a/1", "a/2", "a/3", "a/4", "a/5");
    }

    @Test
    void doesNotHoldALongListingThatIsInOrderButRefusesALateException() throws IOException {
        add("b/1", "b/2", "b/3", "a/2");
        assertThat(seen).hasSize(4);
        assertThatThrownBy(() -> add("a/1")).hasMessageContaining("a/1 out of order");
    }
}
