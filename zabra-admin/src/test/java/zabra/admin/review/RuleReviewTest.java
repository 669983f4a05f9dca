package zabra.admin.review;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.AbstractList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import zabra.admin.reports.AccessReports.Child;
import zabra.admin.reports.AccessReports.Children;

final class RuleReviewTest {
    private static final int LINES = 1_000;

    private int examined;

    @Test
    void manyLinesExamineEachSiblingOnce() throws InterruptedException {
        List<Child> siblings =
                new AbstractList<>() {
                    @Override
                    public Child get(int index) {
                        examined++;
                        return new Child("n" + index, 1, Optional.empty());
                    }

                    @Override
                    public int size() {
                        return LINES;
                    }
                };
        String rules =
                IntStream.rangeClosed(0, LINES)
                        .mapToObj(i -> "protect /t/n" + i)
                        .collect(Collectors.joining("\n"));

        assertThat(RuleReview.ofLines(rules, "file", _ -> new Children(siblings, 0)))
                .singleElement()
                .asString()
                .contains("/t/n" + LINES + " does not exist");
        assertThat(examined).isEqualTo(LINES);
    }
}
