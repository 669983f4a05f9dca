package zabra.simulator.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import zabra.peer.ensemble.RareBranch;

final class SearchTest {
    private static final int THREADS = Runtime.getRuntime().availableProcessors();

    private static Tally hold(SearchOptions options) {
        List<String> reports = new ArrayList<>();
        Tally all = Search.run(options, (script, finding) -> reports.add(finding.report()));
        System.out.println(all.schedules() + " schedules. Rare branches: " + all.branches());
        assertThat(reports).isEmpty();
        return all;
    }

    @Tag("slow")
    @Test
    void aSliceHolds() {
        Tally all = hold(new SearchOptions(SearchOptions.allScripts(), 2, 50, 5, 1, THREADS));
        assertThat(all.schedules()).isGreaterThan(200);
    }

    @Test
    void theResultDoesNotDependOnTheThreads() {
        Tally one = hold(new SearchOptions(List.of("snapshot"), 2, 70, 0, 1, 1));
        Tally three = hold(new SearchOptions(List.of("snapshot"), 2, 70, 0, 1, 3));
        assertThat(three.schedules()).isEqualTo(one.schedules());
        assertThat(three.branches()).isEqualTo(one.branches()).isNotEmpty();
    }

    @Tag("soak")
    @Test
    void allSchedulesHold() {
        int slice = Integer.getInteger("search.slice", 1);
        int sample = SearchOptions.SAMPLE_DEFAULT / slice;
        assertThat(
                        hold(new SearchOptions(
                                        SearchOptions.allScripts(), 2, slice, sample, 1, THREADS))
                                .branches())
                .containsKeys(RareBranch.TRUNCATION, RareBranch.SESSION_MOVED);
    }
}
