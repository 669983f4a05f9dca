package zabra.interop.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import zabra.interop.server.FourLetterWord;

/**
 * A server, asked in the ways in which monitors ask. Answers are reduced to their shape: names of
 * fields without values, lines without numbers.
 *
 * @param port where clients connect
 * @param adminPort of its admin server
 * @param pid of its process
 */
public record MonitoredServer(int port, int adminPort, long pid) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern COMMAND = Pattern.compile("/commands/([a-z_]+)\"");

    /** What differs from moment to moment, and what stands for it in a shape. */
    private record Value(Pattern text, String name) {
        Value(String text, String name) {
            this(Pattern.compile(text), name);
        }
    }

    private static final List<Value> VALUES =
            List.of(
                    new Value("\\w+ \\w+ \\d+ \\d+:\\d+:\\d+ \\w+ \\d+", "DATE"),
                    new Value("(?<=version: )\\S+, built on .*", "VERSION"),
                    new Value("/127\\.0\\.0\\.1:\\d+", "ADDRESS"),
                    new Value("0x[0-9a-f]+", "HEX"),
                    new Value("(?<=lop=)\\w+", "OPERATION"),
                    new Value("(?<=\\[)\\d(?=\\])", "INTEREST"),
                    new Value("^[0-9a-f]+: -?\\d+$", "DIGEST"),
                    new Value("-?\\d+(\\.\\d+)?", "N"));

    /** An answer of the admin server. */
    record Page(int status, String text) {}

    /** Does a little of everything that monitors tell of, below a znode of its own. */
    public static ZooKeeper use(int port, String path) throws Exception {
        ZooKeeper client = new ZooKeeper("127.0.0.1:" + port, 30_000, _ -> {});
        client.create(path, new byte[5], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        client.create(path + "/e", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        // A digest is kept of one in 128 transactions.
        for (int i = 0; i < 130; i++) {
            client.setData(path, new byte[i], -1, (_, _, _, _) -> {}, null);
        }
        client.getData(path, true, null);
        return client;
    }

    Page page(String command) throws IOException {
        URI uri = URI.create("http://127.0.0.1:" + adminPort + "/commands" + command);
        HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
        int status = connection.getResponseCode();
        try (var in = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            return new Page(status, new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    Set<String> commands() throws IOException {
        return COMMAND.matcher(page("").text())
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Paths of fields with the kinds of their values; ids and paths of znodes are all alike. */
    Set<String> fields(String command) throws IOException {
        Page page = page("/" + command);
        Set<String> fields = new TreeSet<>();
        fields.add("status " + page.status());
        collect(JSON.readTree(page.text()), "", fields);
        return fields;
    }

    private static void collect(JsonNode node, String path, Set<String> fields) {
        if (node.isObject()) {
            for (Map.Entry<String, JsonNode> field : node.properties()) {
                String name = field.getKey().matches("[0-9]+|/.*") ? "*" : field.getKey();
                collect(field.getValue(), path + "/" + name, fields);
            }
        } else if (node.isArray()) {
            node.forEach(item -> collect(item, path + "[]", fields));
        } else {
            fields.add(path + " " + node.getNodeType());
        }
    }

    /** The keys of {@code mntr} without their prefix, and their values. */
    Map<String, String> monitor() throws IOException {
        return FourLetterWord.monitor(port);
    }

    /** The same from the admin server. */
    Map<String, String> monitorPage() throws IOException {
        Map<String, String> all = new TreeMap<>();
        JSON.readTree(page("/monitor").text())
                .properties()
                .forEach(field -> all.put(field.getKey(), field.getValue().asText()));
        return all;
    }

    /** The lines of the answer to a four-letter word, without what differs from day to day. */
    Set<String> lines(String word) throws IOException {
        return FourLetterWord.ask(port, word)
                .lines()
                .map(MonitoredServer::shape)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String shape(String line) {
        if (line.matches("[\\w.]+=.*")) {
            return line.substring(0, line.indexOf('='));
        }
        String shape = line;
        for (Value value : VALUES) {
            shape = value.text().matcher(shape).replaceAll(value.name());
        }
        return shape;
    }

    /** Names of beans, without what differs, and of all that each has. */
    @SuppressWarnings("BanJNDI") // The address is that of a process that a test started.
    Map<String, Set<String>> beans() throws Exception {
        VirtualMachine machine = VirtualMachine.attach(Long.toString(pid));
        JMXServiceURL url = new JMXServiceURL(machine.startLocalManagementAgent());
        try (JMXConnector connector = JMXConnectorFactory.connect(url)) {
            MBeanServerConnection beans = connector.getMBeanServerConnection();
            Map<String, Set<String>> all = new TreeMap<>();
            for (ObjectName name :
                    beans.queryNames(new ObjectName("org.apache.ZooKeeperService:*"), null)) {
                all.put(
                        name.getCanonicalName()
                                .replaceAll("_port[0-9]+", "")
                                .replaceAll("0x[0-9a-f]+", "SESSION")
                                .replaceAll("\"[0-9.]+:[0-9]+\"", "ADDRESS"),
                        features(beans.getMBeanInfo(name)));
            }
            return all;
        } finally {
            machine.detach();
        }
    }

    private static Set<String> features(MBeanInfo info) {
        Set<String> features = new TreeSet<>();
        for (MBeanAttributeInfo attribute : info.getAttributes()) {
            features.add(attribute.getName());
            if (attribute.isWritable()) {
                features.add(attribute.getName() + " (settable)");
            }
        }
        for (MBeanOperationInfo operation : info.getOperations()) {
            features.add(operation.getName());
        }
        return features;
    }
}
