package zabra.simulator.check;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RuleCountsTest {
    @Test
    void namesARuleThatAllRunsTogetherExcuseMoreOftenThanTheyCheckIt() {
        RuleCounts run = new RuleCounts();
        assertThat(run.checkUnless(false, "a")).isTrue();
        assertThat(run.checkUnless(true, "a")).isFalse();
        run.checked("b");
        assertThat(run.mostlyExcused()).isEmpty();

        RuleCounts all = new RuleCounts();
        all.excused("a");
        all.add(run);

        assertThat(all.byRule()).containsEntry("a", new RuleCounts.Count(1, 2));
        assertThat(all.mostlyExcused()).containsExactly("a");
    }
}
