package zabra.peer.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import zabra.protocol.Paths;

class UseRecordTest {
    private static final long BYTES_MAX = 256 << 10;

    private final UseRecord record = new UseRecord(BYTES_MAX);

    private static ClientKey key(String address, String... logins) {
        return new ClientKey(Network.parse(address), List.of(logins));
    }

    private void add(ClientKey key, String path, Need need) {
        byte[] utf8 = path.getBytes(StandardCharsets.UTF_8);
        record.add(key, utf8, 0, utf8.length, need, 1);
        if (record.heapBytes() > BYTES_MAX) {
            throw new AssertionError(record.heapBytes() + " bytes");
        }
    }

    @Test
    void floodsOfPathsLoginsAndAddressesDoNotBlurAQuietClient() {
        ClientKey quiet = key("10.0.0.1", "sasl:quiet");
        ClientKey wide = key("10.0.0.2");
        add(quiet, "/app/jobs/monthly", Need.WRITE);
        for (int i = 0; i < 1_000_000; i++) {
            add(wide, "/wide/" + i % 1_000 + "/" + i / 1_000 % 50 + "/" + i, Need.READ);
        }
        for (int i = 0; i < 10_000; i++) {
            add(key("10.0.0.3", "digest:user" + i), "/logins/" + i, Need.READ);
            add(key("10.1." + i / 250 + "." + i % 250), "/pods/" + i, Need.READ);
        }
        assertThat(record.clients().getFirst())
                .isEqualTo(
                        new UseRecord.Client(
                                "10.0.0.1",
                                quiet.logins(),
                                List.of(
                                        new UseRecord.Use(
                                                "/app/jobs/monthly",
                                                List.of("write"),
                                                List.of(),
                                                1))));
    }

    @Test
    void mergingLosesNoUse() {
        record Sent(ClientKey key, String path, Need need) {}
        Random random = new Random(1);
        List<Sent> all = new ArrayList<>();
        for (int i = 0; i < 6_000; i++) {
            String address =
                    random.nextInt(3)
                            + "."
                            + random.nextInt(3)
                            + "."
                            + random.nextInt(40)
                            + "."
                            + random.nextInt(9);
            StringBuilder path = new StringBuilder();
            random.ints(1 + random.nextInt(8), 0, 5).forEach(name -> path.append('/').append(name));
            Need need = Need.in(-1).get(random.nextInt(Need.values().length));
            all.add(new Sent(key(address, "sasl:" + random.nextInt(3)), path.toString(), need));
            add(all.getLast().key, path.toString(), need);
        }
        UseRecord reloaded = new UseRecord(BYTES_MAX);
        reloaded.addAll(record.clients());
        List<UseRecord.Client> clients = reloaded.clients();
        List<ClientKey> keys = clients.stream().map(UseRecord.Client::key).toList();
        for (Sent sent : all) {
            assertThat(
                            IntStream.range(0, keys.size())
                                    .filter(i -> covers(keys.get(i), sent.key))
                                    .boxed()
                                    .flatMap(i -> clients.get(i).uses().stream())
                                    .anyMatch(use -> covers(use, sent.path, sent.need)))
                    .as("%s", sent)
                    .isTrue();
        }
    }

    private static boolean covers(ClientKey merged, ClientKey key) {
        return merged.network().map(wide -> wide.contains(key.network().orElseThrow())).orElse(true)
                && (merged.logins().equals(key.logins())
                        || merged.logins().contains(ClientKey.ANY_LOGIN));
    }

    private static boolean covers(UseRecord.Use use, String path, Need need) {
        return (use.path().equals(path) && use.here().contains(need.word()))
                || (Paths.isIn(path, use.path()) && use.below().contains(need.word()));
    }

    @Test
    void aFloodOfRefusalsTakesNoOtherClientsPlace() {
        Refusals refusals = new Refusals();
        assertThat(refusals.add("app", "read", "/a", () -> "why", 0)).isTrue();
        for (int i = 0; i < 10_000; i++) {
            assertThat(refusals.add("scanner", "read", "/" + i, () -> "why", i)).isEqualTo(i == 0);
        }
        assertThat(refusals.report().rows())
                .hasSize(52)
                .first()
                .extracting(Refusals.Row::client)
                .isEqualTo("app");
        for (int i = 0; i < 10_000; i++) {
            refusals.add("client" + i, "read", "/", () -> "why", i);
        }
        Refusals.Report report = refusals.report();
        assertThat(report.rows()).hasSize(2_000);
        assertThat(report.dropped() + report.rows().stream().mapToLong(Refusals.Row::count).sum())
                .isEqualTo(20_001);
    }
}
