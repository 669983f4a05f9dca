package zabra.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Field;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import zabra.admin.operations.OwnWord;
import zabra.consensus.quorum.Membership;
import zabra.server.console.Console;
import zabra.server.views.health.HealthPages;

/**
 * Lists all that a monitor can ask, from the servers' own tables, so that nothing new is missed.
 */
final class Monitors {
    private static final MBeanServer BEANS = ManagementFactory.getPlatformMBeanServer();
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private Monitors() {}

    /** Each question by its name. */
    static Map<String, Callable<?>> all(List<ZabraServer> servers) throws Exception {
        Map<String, Callable<?>> all = new LinkedHashMap<>();
        for (ZabraServer server : servers) {
            for (String word : words()) {
                all.put(
                        word + " at " + server.clientPort(),
                        // The server closes a connection whose word has waited too long.
                        () -> assertThat(word(server, word)).isNotEmpty());
            }
            for (HttpRequest page : pages(server)) {
                all.put(page.uri().toString(), () -> send(page));
            }
        }
        for (ObjectName bean : BEANS.queryNames(new ObjectName("org.apache.*:*"), null)) {
            all.put(bean.toString(), () -> read(bean));
        }
        assertThat(all.keySet().toString())
                .contains("dirs at", "/last_snapshot", "/livez", "/api/overview", "name2=Leader");
        return all;
    }

    private static List<String> words() throws ClassNotFoundException {
        Object[] known =
                Class.forName("zabra.server.views.words.FourLetterWord").getEnumConstants();
        return Stream.concat(Stream.of(known), Stream.of(OwnWord.values()))
                .map(word -> word.toString().toLowerCase(Locale.ROOT))
                .filter(word -> word.length() == 4)
                .toList();
    }

    static String word(ZabraServer server, String word) throws IOException {
        try (WireClient client = new WireClient(server.clientPort())) {
            client.send(word + (Set.of("stmk", "bkup").contains(word) ? "s0000001" : ""));
            return client.readAll();
        }
    }

    private static List<HttpRequest> pages(ZabraServer server) throws Exception {
        List<HttpRequest> pages = new ArrayList<>();
        pages.add(page(server.metricsPort(), "/metrics").build());
        new HealthPages(() -> false, Optional.of(Membership.parse("server.1=a:1:2")))
                .pages()
                .keySet()
                .forEach(path -> pages.add(page(server.healthPort(), path).build()));
        Pattern.compile("href=\"(.*?)\"")
                .matcher(send(page(server.adminPort(), "/commands").build()))
                .results()
                .forEach(link -> pages.add(page(server.adminPort(), link.group(1)).build()));
        Field console = ZabraServer.class.getDeclaredField("console");
        console.setAccessible(true);
        for (String path :
                ((Console) ((Optional<?>) console.get(server)).orElseThrow()).pages().keySet()) {
            HttpRequest.Builder page = page(server.consolePort(), path);
            if (path.startsWith("/api/")) {
                page.header("Origin", "http://127.0.0.1:" + server.consolePort())
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString("{\"of\":\"\"}"));
            }
            pages.add(page.build());
        }
        return pages;
    }

    private static HttpRequest.Builder page(int port, String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
    }

    /** A page may refuse a stranger or miss an argument, but no page may fail. */
    private static String send(HttpRequest page) throws IOException, InterruptedException {
        HttpResponse<String> answer = HTTP.send(page, HttpResponse.BodyHandlers.ofString());
        assertThat(answer.statusCode()).as(answer.body()).isLessThan(500);
        return answer.body();
    }

    static int treeBeans() throws JMException {
        return BEANS.queryNames(new ObjectName("*:name3=InMemoryDataTree,*"), null).size();
    }

    /** Reads each attribute, and runs each operation that returns a value. */
    private static List<Object> read(ObjectName bean) throws JMException {
        List<Object> values = new ArrayList<>();
        try {
            for (MBeanAttributeInfo attribute : BEANS.getMBeanInfo(bean).getAttributes()) {
                values.add(BEANS.getAttribute(bean, attribute.getName()));
            }
            for (MBeanOperationInfo operation : BEANS.getMBeanInfo(bean).getOperations()) {
                if (!operation.getReturnType().equals("void")) {
                    values.add(BEANS.invoke(bean, operation.getName(), null, null));
                }
            }
        } catch (InstanceNotFoundException e) {
            // A connection has ended, or the role has changed.
        }
        return values;
    }
}
