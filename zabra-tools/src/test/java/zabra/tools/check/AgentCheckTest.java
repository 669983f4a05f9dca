package zabra.tools.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.server.data.OwnerProcess;

final class AgentCheckTest {
    private static final String AGENT = "-javaagent:a.jar=password=secret";

    @TempDir private Path process;

    private String check(String argument, String variable, String own) throws IOException {
        Files.writeString(process.resolve("environ"), "A=b\0" + variable + "\0");
        Files.createDirectories(process.resolve("cwd"));
        Files.createDirectories(process.resolve("root"));
        Files.writeString(process.resolve("cwd/inner"), "# -javaagent:off.jar\n-Da=b " + AGENT);
        Files.writeString(process.resolve("root/outer"), "-XX:VMOptionsFile=inner");
        CheckReport report = new CheckReport();
        new AgentCheck(process, List.of(own), report).check(new OwnerProcess(7, List.of(argument)));
        assertThat(report.passed()).isTrue();
        return report.json();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                AGENT + " | C=d",
                "@inner | C=d",
                "@/outer | C=d",
                "-Da=b | JAVA_TOOL_OPTIONS=-Da=\"b c\" " + AGENT,
                "-Da=b | _JAVA_OPTIONS=\"" + AGENT + "\"",
                "-Da=b | JDK_JAVA_OPTIONS=@/outer"
            })
    void anAgentIsAWarningWhereverItsFlagStands(String argument, String variable) throws Exception {
        assertThat(check(argument, variable, ""))
                .contains("environment-untried", "the agent -javaagent:a.jar,")
                .doesNotContain("secret", "off.jar", "cannot read");
    }

    @Test
    void anAgentThatZabraAlsoGetsHasOnlyTheLaunchersWarning() throws Exception {
        assertThat(check(AGENT, "OTHER=-javaagent:b.jar", "-javaagent:a.jar"))
                .doesNotContain("environment-untried");
    }

    @Test
    void flagsThatCannotBeReadAreAWarning() throws Exception {
        assertThat(check("@gone", "C=d", "")).contains("may have agents", "cannot read gone");
    }
}
