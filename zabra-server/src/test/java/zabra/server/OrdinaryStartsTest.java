package zabra.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The ways in which people start servers with empty, copied or wrong directories. */
@Tag("slow")
@Timeout(120)
final class OrdinaryStartsTest extends RealMembers {
    private int moves;

    @Test
    void twoOfThreeBeginAndTheThirdCopies() throws Exception {
        list(1, 3);
        start(1);
        await(() -> word(1, "ruok").equals("imok"));
        start(2);
        write(1);
        start(3);
        assertHasData(3);
    }

    @Test
    void aFirstServerWithAHigherWeightBeginsAlone() throws Exception {
        list(1, 3);
        settings.addAll(List.of("group.1=1:2:3", "weight.1=10"));
        start(1);
        write(1);
        start(2);
        assertHasData(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void oneServerGrowsToThree(boolean standalone) throws Exception {
        list(1, 1);
        settings.add("standaloneEnabled=" + standalone);
        start(1);
        write(1);
        list(2, 3);
        start(2);
        start(3);
        awaitFirstStartOfOthers();
        assertThat(word(2, "safe"))
                .contains("It is server 2 by its file myid", "It waits for server 1");

        servers.get(1).close();
        start(1);
        assertAllHaveData(3);
    }

    @Test
    void threeServersGrowToFive() throws Exception {
        begin(3);
        list(4, 5);
        start(4);
        start(5);
        for (int sid = 1; sid <= 3; sid++) {
            servers.get(sid).close();
            start(sid);
            awaitServing(sid);
        }
        assertAllHaveData(5);
    }

    @Test
    void allDirectoriesAreWiped() throws Exception {
        begin(3);
        stop();
        for (int sid = 1; sid <= 3; sid++) {
            moveAway(sid);
            start(sid);
        }
        write(1);
        assertAllHaveData(3);
    }

    @Test
    void twoEmptyServersCopyACopiedDirectory() throws Exception {
        begin(3);
        stop();
        Path copy = moveAway(3);
        moveAway(1);
        moveAway(2);
        Files.move(copy, data(1));
        start(1);
        start(2);
        await(() -> word(2, "safe").contains("It waits for server 3"));
        start(3);
        assertAllHaveData(3);
    }

    @Test
    void containersKeepOnlyTheirSnapshots() throws Exception {
        begin(3);
        for (int round = 0; round < 2; round++) {
            servers.get(1).close();
            loseLog(1);
            start(1);
            assertHasData(1);
        }
        assertThat(files(1, "damaged-")).isEmpty();

        stop();
        for (int sid = 1; sid <= 3; sid++) {
            loseLog(sid);
            start(sid);
        }
        for (int sid = 1; sid <= 3; sid++) {
            awaitServing(sid);
        }
    }

    @Test
    void aMachineThatHasRunAloneCountsAsEmpty() throws Exception {
        begin(3);
        stop();
        moveAway(2);
        start(2, settings.stream().filter(line -> !line.startsWith("server.")).toList());
        WireClient.open(ports.get(1)).close();
        servers.get(2).close();

        start(1);
        start(2);
        await(() -> word(2, "safe").contains("It waits for server 3"));
        start(3);
        assertAllHaveData(3);
    }

    @Test
    void theDiskOfAnotherEnsembleReplacesNoData() throws Exception {
        list(1, 3);
        for (int election = 0; election < 3; election++) {
            stop();
            for (int sid = 1; sid <= 3; sid++) {
                start(sid);
            }
            awaitServing(3);
            WireClient.open(ports.get(2)).close();
        }
        write(3);
        stop();
        Path foreign = moveAway(3);
        for (int sid = 1; sid <= 2; sid++) {
            moveAway(sid);
            start(sid);
        }
        write(1);
        assertHasData(2);
        stop();
        Files.move(foreign, data(3));

        start(3);
        start(1);
        await(() -> word(1, "safe").contains("the data of different ensembles"));
        start(2);
        assertAllHaveData(2);
        assertThat(word(3, "isro")).isNotEqualTo("rw");
    }

    /** Two of three other servers start later, and show that there was time for a first start. */
    private void awaitFirstStartOfOthers() throws Exception {
        List<String> own = new ArrayList<>(settings);
        own.removeIf(line -> line.startsWith("server."));
        IntStream.of(4, 5, 6).mapToObj(this::voter).forEach(own::add);
        start(5, own);
        start(6, own);
        awaitServing(5);
    }

    private void list(int first, int last) {
        IntStream.rangeClosed(first, last).mapToObj(this::voter).forEach(settings::add);
    }

    private String voter(int sid) {
        return line(sid).replace(":observer", "") + ";" + ports.get(sid - 1);
    }

    private Path moveAway(int sid) throws IOException {
        return Files.move(data(sid), directory.resolve("moved-" + ++moves));
    }

    private void write(int sid) throws Exception {
        awaitServing(sid);
        try (WireClient client = WireClient.open(ports.get(sid - 1))) {
            assertThat(client.create("/19", "data")).isZero();
        }
    }

    private void assertAllHaveData(int count) throws Exception {
        for (int sid = 1; sid <= count; sid++) {
            assertHasData(sid);
        }
    }
}
