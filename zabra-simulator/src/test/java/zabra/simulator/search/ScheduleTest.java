package zabra.simulator.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.simulator.world.Dice;

final class ScheduleTest {
    @Test
    void itsTextIsReadAsItIsWritten() {
        String text =
                "with local-sessions; seed 7; c1 connect s2 3000; c1 xids zero; c1 set /a &;"
                        + " hold before ACK 2 from s1 to s3; c1 close &; c1 leave; wait 5;"
                        + " cut-off s1; reset-all; heal";
        Schedule schedule = Schedule.parse(text);
        assertThat(schedule).hasToString(text);
        assertThat(Schedule.parse(String.join("\n", schedule.lines()))).hasToString(text);
    }

    @Test
    void aPastedScheduleMayHaveIndentsAndCarriageReturns() {
        assertThat(Schedule.parse("\r\n  c1 set /zookeepers\r\n\tstop  s3 \r\n"))
                .hasToString("c1 set /zookeepers; stop s3");
    }

    @Test
    void everyVariationCanBeReadAgain() {
        for (int seed = 0; seed < 100; seed++) {
            Schedule drawn = Variation.of(Script.ALL.get(seed % Script.ALL.size()), new Dice(seed));
            assertThat(Schedule.parse(drawn.toString()).steps()).isEqualTo(drawn.steps());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "c1 set, set takes a path",
        "c1 delete /zookeeper, outside /zookeeper",
        "c1 members s5, members takes servers",
        "c1 close /a, close takes no argument",
        "c1 sit /a, sit is none of [create",
        "c1 connect s5, connect takes a server",
        "c1 connect s1 1, a timeout of 1000 to",
        "kill s7, servers s1 to s4",
        "kill, name a server",
        "reset-all s1, takes no server",
        "hold, name a packet",
        "with luck, luck is none of [local-sessions",
        "wait -1, a step looks like"
    })
    void aWrongLineIsNamed(String line, String why) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Schedule.parse("c1 connect s1; " + line))
                .withMessageContainingAll('"' + line + '"', why);
    }
}
