package zabra.admin.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import zabra.admin.reports.LoadQuery;
import zabra.admin.reports.NextFlags;
import zabra.admin.reports.Reports;
import zabra.admin.reports.ServerFacts;
import zabra.admin.reports.SessionQuery;

final class ArgumentsTest {

    private static final List<String> PIECES =
            List.of(
                    "/",
                    "/",
                    "0",
                    "0x",
                    "f",
                    "now",
                    "path",
                    "session",
                    "identity",
                    "%",
                    "=",
                    "&",
                    "é",
                    "-1",
                    "member");

    private static String text(Random random) {
        return random.ints(random.nextInt(7), 0, PIECES.size())
                .mapToObj(PIECES::get)
                .collect(Collectors.joining());
    }

    private static <A> void assertSurvives(Operation<A, ?> operation, A values)
            throws AdminException {
        Call<?> sent = operation.with(values);
        RelayPath.Target target = RelayPath.parse(RelayPath.of(258, sent)).orElseThrow();
        Call<?> received = Call.parse(sent.isDelete(), target.path());
        assertThat(target.sid()).isEqualTo(258);
        assertThat(RelayPath.parse(sent.path())).isEmpty();
        assertThat(received.operation()).isEqualTo(operation);
        assertThat(operation.arguments().read(received.arguments())).isEqualTo(values);
    }

    @Test
    void argumentsSurviveTheirPaths() throws AdminException {
        for (int seed = 0; seed < 1_000; seed++) {
            Random random = new Random(seed);
            String path = "/" + text(random);
            assertSurvives(
                    Operations.NOTE_STORE,
                    new ServerFacts.Store(random.nextBoolean(), seed * 1000L));
            assertSurvives(Operations.NOTE_REACH, seed * 1000L);
            assertSurvives(Operations.FACTS, Reports.NONE);
            assertSurvives(
                    Operations.NOTE_FLAGS,
                    new NextFlags(
                            List.of("1"),
                            List.of(text(random), text(random)),
                            List.of(),
                            List.of(path)));
            assertSurvives(Operations.ACCESS_CHILDREN, path);
            assertSurvives(Operations.EXPIRE, random.nextLong());
            assertSurvives(Operations.MOVE_LEADER, random.nextLong());
            assertSurvives(
                    Operations.CHILDREN, new Arguments.Page(random.nextLong(1L << 32), path));
            assertSurvives(
                    Operations.SESSION_LIST, new SessionQuery(random.nextLong(), 1, true, path));
            assertSurvives(Operations.LOAD, new LoadQuery(true, LoadQuery.Filter.PATH, path));
            assertSurvives(
                    Operations.LOAD, new LoadQuery(false, LoadQuery.Filter.IDENTITY, text(random)));
            assertSurvives(
                    Operations.NOTE_BACKUP,
                    new ServerFacts.Backup(seed * 1000L, random.nextBoolean()));
        }
    }

    @Test
    void malformedArgumentsAreRefusedWithoutAnInternalError() {
        for (int seed = 0; seed < 1_000; seed++) {
            String text = "/" + text(new Random(seed));
            for (Operation<?, ?> operation : Operations.all()) {
                try {
                    assertThat(operation.arguments().read(text)).isNotNull();
                } catch (AdminException e) {
                    assertThat(e.kind())
                            .as(text)
                            .isIn(AdminException.Kind.INVALID, AdminException.Kind.UNSUPPORTED);
                }
            }
        }
    }
}
