package zabra.admin.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.admin.operations.AdminException;
import zabra.admin.survey.Answer;
import zabra.admin.survey.EnsembleLoad;
import zabra.admin.survey.Result;
import zabra.json.JsonReader;
import zabra.json.JsonRecords;

/** Released tools and servers read and write these fields, in this order. */
final class ReportsTest {
    private static String expand(String json) {
        return json.replace("CLIENT", "'session':'0x1','address':'a','identities':['ip:a']")
                .replace("RATES", "'requests':1.000,'writes':2.000,'bytes':3.000,'error':4.000")
                .replace('\'', '"');
    }

    private static <R> R read(Class<R> report, String json) throws IOException {
        return JsonRecords.read(report, JsonReader.read(expand(json)));
    }

    private static void assertJson(Record record, String json) {
        assertThat(JsonRecords.write(record)).hasToString(expand(json));
    }

    private static void assertKept(Class<? extends Record> report, String json) throws IOException {
        assertJson(read(report, json), json);
    }

    @Test
    void eachReportKeepsItsJson() throws IOException {
        assertKept(
                Reports.Load.class,
                "{'seconds':5.000,'total':{RATES},'clients':[{CLIENT,'limitedBy':'b','path':'/','operation':'o',RATES}],"
                    + "'identities':[{'identity':'i',RATES}],'paths':[{'path':'/a',RATES}],'subtrees':[]}");
        assertKept(
                Reports.Sizes.class,
                "{'largest':[{'path':'/','znodes':1,'bytes':2}],"
                        + "'watched':[{'path':'/','watches':3}]}");
        assertKept(
                Reports.Events.class,
                "{'slow':[{CLIENT,'time':1,'operation':'o','path':'/','millis':2,'stage':'s',"
                        + "'stageMillis':3}],'ended':[{CLIENT,'time':1,'reason':'r','detail':'d',"
                        + "'lastConnected':2}],'timeline':[{'time':1,'kind':'k','text':'t'}]}");
        assertKept(
                Reports.Limits.class,
                "{'version':1,'problems':['p'],'limits':[{'name':'n','path':'/','identity':null,"
                        + "'address':null,'perSession':true,'mode':'m','max':{'a':1},'used':{},"
                        + "'exceeded':{'a':0}}]}");
        assertKept(
                Reports.Capacity.class,
                "{'capacity':[{'kind':'k','subject':'s','used':1,'limit':2,'unit':'u',"
                        + "'share':0.500,'warning':true,'message':'m','advice':'a',"
                        + "'replicated':true}]}");
        assertKept(
                Reports.Znode.class,
                "{'exists':true,'pzxid':'0x1','queueLength':null,'queue':[{CLIENT,'name':'n',"
                        + "'role':'r','since':1}],'owner':null,'watcherCount':1,"
                        + "'watchers':[{CLIENT,'kind':'k'}]}");
        assertKept(
                Reports.Session.class,
                "{CLIENT,'connected':false,'waitsFor':null,'timeoutMillis':1,'ephemeralCount':1,"
                        + "'ephemerals':['/e']}");
        assertKept(
                Reports.SessionList.class,
                "{'sessions':[{CLIENT,'connected':true,'timeoutMillis':null,'ephemeralCount':0,"
                        + "'connectedSince':1}],'more':true}");
    }

    @Test
    void aMissingNumberIsAbsentOrAnErrorButNeverZero() throws IOException {
        assertThat(
                        read(Reports.Znode.class, "{'new':{},'exists':true,'watcherCount':1}")
                                .queueLength())
                .isNull();
        assertThat(read(Reports.Usage.class, "{'share':1,'warning':true,'replicated':true}").used())
                .isEmpty();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read(Reports.Sizes.class, "{'largest':[{'znodes':2}]}"))
                .withMessageContaining("bytes");
    }

    @Test
    void aResultNamesItsServersAndThoseOfItsRows() throws IOException {
        List<Answer<Reports.Load>> all =
                List.of(
                        Answer.of(
                                1,
                                "a:1",
                                read(Reports.Load.class, "{'seconds':1,'total':{RATES}}")),
                        Answer.failed(2, "", AdminException.noAnswer("down")));
        Reports.Events events =
                read(Reports.Events.class, "{'timeline':[{'time':1,'kind':'k','text':'t'}]}");
        assertJson(
                Result.of(all, EnsembleLoad.events(List.of(Answer.of(1, "a:1", events)))),
                "{'complete':false,'servers':[{'server':1,'address':'a:1','problem':null,RATES},"
                        + "{'server':2,'address':'','problem':'down'}],'slow':[],'ended':[],"
                        + "'timeline':[{'time':1,'kind':'k','text':'t','server':1}]}");
    }
}
