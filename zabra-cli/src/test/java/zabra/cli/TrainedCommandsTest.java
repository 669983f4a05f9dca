package zabra.cli;

import static org.assertj.core.api.Assertions.assertThatCode;

import org.junit.jupiter.api.Test;
import zabra.cli.training.TrainedCommands;
import zabra.tools.aot.CommandCache;

/** The training ignores exit codes, so it would not notice an option that has changed. */
final class TrainedCommandsTest {
    @Test
    void eachLineIsACommand() {
        TrainedCommands.lines(CommandCache.COMMANDS, "127.0.0.1:1")
                .forEach(words ->
                        assertThatCode(() -> ZabraCommand.line(words).parseArgs(words))
                                .as(String.join(" ", words))
                                .doesNotThrowAnyException());
    }
}
