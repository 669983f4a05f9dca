package zabra.tools.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import zabra.admin.reports.Reports;
import zabra.admin.survey.Answer;
import zabra.admin.survey.EnsembleLoad;
import zabra.admin.survey.Result;
import zabra.json.JsonReader;
import zabra.json.JsonRecords;

final class LoadTextTest {
    /** Each object begins with these fields, so that a test names only those that matter. */
    private static final String ZEROS =
            "'seconds':0,'requests':0,'writes':0,'bytes':0,'error':0,'version':0,'time':0,"
                    + "'lastConnected':0,'share':0,'warning':false,'replicated':false,";

    /** The result if one server gives this answer to every question. */
    private static Result<EnsembleLoad> report(String json) throws IOException {
        Object fields =
                JsonReader.read(
                        json.replaceFirst("[{]", "{'total':{},")
                                .replace("{", "{" + ZEROS)
                                .replace(",}", "}")
                                .replace('\'', '"'));
        return Result.of(
                answers(Reports.Load.class, fields),
                new EnsembleLoad(
                        EnsembleLoad.traffic(answers(Reports.Load.class, fields)),
                        EnsembleLoad.sizes(answers(Reports.Sizes.class, fields)),
                        EnsembleLoad.events(answers(Reports.Events.class, fields)),
                        EnsembleLoad.limits(answers(Reports.Limits.class, fields)),
                        EnsembleLoad.capacity(answers(Reports.Capacity.class, fields))));
    }

    private static <R> List<Answer<R>> answers(Class<R> report, Object fields) {
        return List.of(Answer.of(1, "", JsonRecords.read(report, fields)));
    }

    @Test
    void anEmptyReportHasEveryView() throws IOException {
        for (View view : View.values()) {
            assertThat(LoadText.WHOLE.view(report("{}"), view)).as("%s", view).endsWith("(none)");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "0,0 B",
        "0.4,0 B",
        "1023,1023 B",
        "1024,1.0 KiB",
        "1572864,1.5 MiB",
        "2199023255552,2048.0 GiB"
    })
    void bytesHaveAUnit(String bytes, String text) throws IOException {
        assertThat(
                        LoadText.summary(
                                report(
                                                "{'seconds':9.6,'total':{'requests':1234.4,'writes':0.5,'bytes':"
                                                        + bytes
                                                        + "}}")
                                        .report()
                                        .traffic()))
                .isEqualTo("Last 10 s: 1,234 requests/s, 0.50 writes/s, " + text + "/s");
    }

    @Test
    void aTableIsSortedBeforeItIsCut() throws IOException {
        Result<EnsembleLoad> report =
                report(
                        "{'paths':[{'path':'/often','requests':9,'bytes':1},{'path':'/large','requests':1,'bytes':9}]}");
        assertThat(new LoadText(1, false).view(report, View.PATHS).toString())
                .contains("/often")
                .doesNotContain("/large");
        assertThat(new LoadText(1, true).view(report, View.PATHS).toString())
                .contains("/large")
                .doesNotContain("/often");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {"'sessions':2,'passedEarly':1500 | 2 +1,500", "'ofAnOlderServer':1 | - +-"})
    void aLimitShowsItsSessionsAndTheRequestsThatPassedEarly(String fields, String cells)
            throws IOException {
        List<String> lines =
                LoadText.WHOLE.view(
                        report("{'limits':[{'name':'l','perSession':false," + fields + "}]}"),
                        View.LIMITS);
        assertThat(lines.getFirst()).endsWith("SESSIONS  PASSED EARLY");
        assertThat(lines.getLast()).matches("l .* " + cells);
    }

    @Test
    void ordinaryEndsOfSessionsComeLast() throws IOException {
        List<String> lines =
                LoadText.WHOLE.view(
                        report(
                                "{'ended':[{'session':'0x1','reason':'closed'},{'session':'0x2','reason':'expired'}]}"),
                        View.ENDED);
        assertThat(lines.getLast()).contains("0x1");
    }

    @Test
    void controlCharactersOfClientsDoNotReachTheTerminal() throws IOException {
        Result<EnsembleLoad> report =
                report(
                        "{'identities':[{'identity':'digest:a\\u001b[2J'}],'problems':['b\\u001b[2J']}");
        assertThat(LoadText.WHOLE.view(report, View.CLIENTS).toString())
                .contains("digest:a")
                .doesNotContain("\u001b");
        assertThat(LoadText.warnings(report).toString()).contains("2J").doesNotContain("\u001b");
    }

    @Test
    void identitySessionAndLimitFitIntoEightyColumns() throws IOException {
        List<String> lines =
                LoadText.WHOLE.view(
                        report(
                                "{'clients':[{'session':'0x100a3f2c4d50001','path':'/"
                                        + "p".repeat(200)
                                        + "','limitedBy':'batch','identities':['ip:10.0.0.1','x509:CN=bob,OU=Payments,O=Example']}]}"),
                        View.CLIENTS);
        assertThat(lines.get(1).substring(0, 79)).contains("*x509:CN=bob", "0x100a3f2c4d50001");
        assertThat(lines).contains("* is slowed by a limit: batch");
    }

    @Test
    void aCapacityWarningComesFirstWithAllItsAdvice() throws IOException {
        List<String> lines =
                LoadText.WHOLE.view(
                        report(
                                "{'capacity':[{'warning':true,'replicated':true,'message':'/a"
                                        + " is large.','advice':'"
                                        + "Split it. ".repeat(9)
                                        + "End.'},{'message':'/b is small.'}]}"),
                        View.LOAD);
        assertThat(lines.getFirst()).startsWith("Warning: /a is large.").hasSizeLessThan(80);
        assertThat(lines.get(1)).endsWith("End.");
        assertThat(lines.get(2)).isEmpty();
    }
}
