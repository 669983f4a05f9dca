package zabra.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.UnaryOperator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the samples, {@code ~} stands for the end of a line. */
final class FileMeaningTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '%',
            textBlock =
                    """
                    true  | A=1~                         | %# Ansible managed: it's new~~A=1  # one%
                    true  | export A="x y"~B=2           | B=2~export A="x y"
                    true  | if [ -f x ]; then~A=$(f)~fi  | if [ -f x ]; then~  # why~  A=$(f)~fi~
                    false | A=1                          | A=2
                    false | A=1                          | %#A=1%
                    false | A=1                          | export A=1
                    false | A=1#a                        | A=1#b
                    false | A="x~# a~y"                  | A="x~# b~y"
                    false | A=1~A=2                      | A=2~A=1
                    false | A=1~B="$A"                   | B="$A"~A=1
                    false | A="$A x"~A="$A y"            | A="$A y"
                    false | A=1~. other                  | . other~A=1
                    """)
    void anEnvironmentFileMeansItsAssignmentsAndCommands(
            boolean same, String before, String after) {
        assertThat(meansTheSame(FileMeaning::ofEnvironment, before, after)).isEqualTo(same);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '%',
            textBlock =
                    """
                    true  | S { M required a="1"; };         | // managed~S {~M required /* x */ a = "1";~};
                    true  | S { M required a=1 b=2; }; T {}; | T {}; S { M required b=2 a=1; };
                    false | S { M required a="1"; };         | S { M required a="2"; };
                    false | S { M required a="x//y"; };      | S { M required a="x//z"; };
                    false | S { M required a=1 a=2; };       | S { M required a=2 a=1; };
                    false | S { M required a=1; };           | S { M required a=1; }
                    false | S { M required a=1; }; T { M required a=2; }; | S { M required a=2; }; T { M required a=1; };
                    """)
    void aJaasFileMeansItsOptions(boolean same, String before, String after) {
        assertThat(meansTheSame(FileMeaning::ofJaas, before, after)).isEqualTo(same);
    }

    private static boolean meansTheSame(
            UnaryOperator<String> meaning, String before, String after) {
        return meaning.apply(before.replace('~', '\n'))
                .equals(meaning.apply(after.replace('~', '\n')));
    }
}
