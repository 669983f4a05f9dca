package zabra.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

final class AclWarningsTest {
    private static final String ACL = "world:anyone:r,digest:ann:her-password:r,ip:10.0.0.0/x:r";

    private static String warnings(boolean attended) throws ShellException {
        StringWriter text = new StringWriter();
        PrintWriter writer = new PrintWriter(text, true);
        assertThat(AclText.parse(ACL, new Output(writer, writer, false, attended, false)))
                .hasSize(3);
        return text.toString();
    }

    @Test
    void aPersonHearsOfEntriesThatMatchNobodyButAScriptDoesNot() throws ShellException {
        assertThat(warnings(true))
                .contains("entry 2", "form of a hash", "entry 3", "is no address")
                .doesNotContain("entry 1", "her-password");
        assertThat(warnings(false)).isEmpty();
    }
}
