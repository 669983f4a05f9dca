package zabra.cli.check;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import zabra.client.Login;
import zabra.fixtures.OwnPorts;
import zabra.server.ZabraServer;
import zabra.server.config.ConfigException;
import zabra.server.config.ConfigReader;
import zabra.server.config.ServerConfig;
import zabra.storage.StorageException;
import zabra.tools.connect.Connector;
import zabra.tools.connect.Credential;

/** The files of one server and its clients, with random features. Faults can be planted in it. */
final class Installation implements AutoCloseable {
    enum Feature {
        TLS,
        SASL,
        SASL_REQUIRED,
        ENSEMBLE,
        QUORUM_SASL,
        LOG_DIRECTORY,
        UNKNOWN_KEY
    }

    /** Each fault stops the server or locks out a client, if the installation has its feature. */
    enum Fault {
        BAD_VALUE(null),
        MISSPELT_PROTECTION(null),
        CUSTOM_PROVIDER(null),
        PORT_TAKEN(null),
        PORT_TWICE(null),
        OTHER_CLUSTER(null),
        FILE_AS_DIRECTORY(null),
        DAMAGED_LOG(null),
        NO_DATA_ALLOWED(null),
        INTERRUPTED_RESTORE(null),
        SWAPPED_DIRECTORIES(Feature.LOG_DIRECTORY),
        STORE_PASSWORD(Feature.TLS),
        STORE_CUT(Feature.TLS),
        KEY_MISMATCH(Feature.TLS),
        EXPIRED(Feature.TLS),
        UNUSABLE_CIPHERS(Feature.TLS),
        JAAS_MISSING(Feature.SASL),
        JAAS_CUT(Feature.SASL),
        JAAS_NOT_NAMED(Feature.SASL),
        JAAS_WITHOUT_USERS(Feature.SASL),
        JAAS_WITHOUT_LEARNER(Feature.QUORUM_SASL),
        MYID_MISSING(Feature.ENSEMBLE),
        MYID_WRONG(Feature.ENSEMBLE),
        FOREIGN_MEMBERS(Feature.ENSEMBLE),
        DAMAGED_EPOCH(Feature.ENSEMBLE);
        private final Feature feature;

        Fault(Feature feature) {
            this.feature = feature;
        }
    }

    private static final String JAAS =
            """
            Server { Digest required user_bob=pw; };
            QuorumServer { Digest required user_zk=pw; };
            QuorumLearner { Digest required username=zk password=pw; };
            """;
    private final Path directory;
    private final Path data;
    private final Path logs;
    private final Path jaas;
    private final Set<Feature> features = EnumSet.noneOf(Feature.class);
    private final StoreFiles stores = new StoreFiles();
    private final List<Integer> ports = OwnPorts.next(4);
    private final List<String> lines = new ArrayList<>();
    private final List<Credential> credentials = new ArrayList<>();
    private final ServerSocket stranger = new ServerSocket();

    /** A working installation that has at least the features that these faults need. */
    Installation(Path directory, Random random, Set<Fault> faults) throws Exception {
        this.directory = directory;
        Stream.of(Feature.values()).filter(_ -> random.nextInt(3) == 0).forEach(features::add);
        faults.stream().map(fault -> fault.feature).filter(Objects::nonNull).forEach(features::add);
        if (features.contains(Feature.QUORUM_SASL)) {
            features.add(Feature.ENSEMBLE);
        }
        if (features.contains(Feature.QUORUM_SASL) || features.contains(Feature.SASL_REQUIRED)) {
            features.add(Feature.SASL);
        }
        data = Files.createDirectories(directory.resolve("data"));
        logs = features.contains(Feature.LOG_DIRECTORY) ? directory.resolve("logs") : data;
        jaas = Files.writeString(directory.resolve("jaas.conf"), JAAS);
        Files.writeString(data.resolve("myid"), "1");
        add(
                "dataDir=" + data,
                "clientPort=" + ports.get(0),
                "cluster.name=one",
                "preAllocSize=16",
                "admin.enableServer=false");
        for (Feature feature : features) {
            enable(feature, random);
        }
    }

    private void enable(Feature feature, Random random) throws Exception {
        switch (feature) {
            case TLS -> {
                String format = List.of("p12", "jks", "pem").get(random.nextInt(3));
                String password = random.nextBoolean() ? "" : "secret";
                add(
                        "secureClientPort=" + ports.get(1),
                        stores.write(directory, "ssl.keyStore", format, "key", password, password),
                        stores.write(
                                directory, "ssl.trustStore", format, "ca", password, password));
            }
            case SASL ->
                    add(
                            "java.security.auth.login.config=" + jaas,
                            "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider");
            case SASL_REQUIRED -> add("sessionRequireClientSASLAuth=true");
            case ENSEMBLE ->
                    add(
                            "standaloneEnabled=false",
                            "initLimit=10",
                            "syncLimit=5",
                            "server.1=127.0.0.1:" + ports.get(2) + ":" + ports.get(3));
            case QUORUM_SASL ->
                    add("quorum.auth.enableSasl=true", "quorum.auth.learnerRequireSasl=true");
            case LOG_DIRECTORY -> add("dataLogDir=" + logs);
            case UNKNOWN_KEY -> add("vendor.mode=1");
        }
    }

    /** The server must have run once. */
    void plant(Fault fault) throws Exception {
        switch (fault) {
            case BAD_VALUE -> add("tickTime=soon");
            case MISSPELT_PROTECTION -> add("sslquorum=true");
            case CUSTOM_PROVIDER -> {
                add("authProvider.2=example.Token");
                credentials.add(new Credential("token", "secret"));
            }
            case PORT_TAKEN -> stranger.bind(new InetSocketAddress(ports.get(0)));
            case PORT_TWICE -> add("health.port=" + ports.get(0));
            case OTHER_CLUSTER -> add("cluster.name=two");
            case FILE_AS_DIRECTORY -> moveData(Files.createFile(directory.resolve("file")));
            case DAMAGED_LOG -> damageLogs();
            case NO_DATA_ALLOWED -> {
                moveData(directory.resolve("empty"));
                add("db.autocreate=false", "standaloneEnabled=true");
            }
            case INTERRUPTED_RESTORE ->
                    moveData(
                            Files.createDirectories(
                                            directory.resolve("restored/version-2.replaced"))
                                    .getParent());
            case SWAPPED_DIRECTORIES -> add("dataDir=" + logs, "dataLogDir=" + data);
            case STORE_PASSWORD -> add("ssl.keyStore.password=wrong");
            case STORE_CUT -> replaceStore("ssl.trustStore", "ca+cut");
            case KEY_MISMATCH -> replaceStore("ssl.keyStore", "mismatch");
            case EXPIRED -> replaceStore("ssl.keyStore", "expired");
            case UNUSABLE_CIPHERS -> add("ssl.ciphersuites=TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256");
            case JAAS_MISSING -> Files.delete(jaas);
            case JAAS_CUT -> Files.writeString(jaas, JAAS.substring(0, 30));
            case JAAS_NOT_NAMED -> lines.removeIf(line -> line.startsWith("java.security"));
            case JAAS_WITHOUT_USERS -> Files.writeString(jaas, JAAS.replace("user_bob=pw", ""));
            case JAAS_WITHOUT_LEARNER -> Files.writeString(jaas, JAAS.replace("Learner", "Other"));
            case MYID_MISSING -> Files.delete(data.resolve("myid"));
            case MYID_WRONG -> Files.writeString(data.resolve("myid"), "7");
            case FOREIGN_MEMBERS ->
                    Files.writeString(
                            data.resolve("version-2/zoo.cfg.dynamic.900000000"),
                            "server.8=127.0.0.1:" + ports.get(2) + ":" + ports.get(3));
            case DAMAGED_EPOCH -> Files.writeString(data.resolve("version-2/currentEpoch"), "x");
        }
    }

    private void add(String... more) {
        lines.addAll(List.of(more));
    }

    private void moveData(Path place) {
        add("dataDir=" + place, "dataLogDir=" + place);
    }

    private void replaceStore(String key, String content) throws Exception {
        add(stores.write(directory, key, "p12", content, "secret", "secret"));
    }

    private void damageLogs() throws IOException {
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(logs.resolve("version-2"), "log.*")) {
            for (Path file : files) {
                byte[] bytes = Files.readAllBytes(file);
                bytes[0] ^= 1;
                Files.write(file, bytes);
            }
        }
    }

    /** Writes zoo.cfg. */
    Path file() throws IOException {
        return Files.write(directory.resolve("zoo.cfg"), lines);
    }

    /** Starts the server, and returns the identities of each client; none if it does not start. */
    List<String> admitted() throws Exception {
        Optional<Login> login =
                features.contains(Feature.SASL) ? TestClients.bob(directory) : Optional.empty();
        try (ZabraServer _ = start()) {
            List<String> all = new ArrayList<>();
            all.add(
                    TestClients.identities(
                            ports.get(0),
                            new Connector(Socket::new, false, login),
                            credentials.toArray(Credential[]::new)));
            if (features.contains(Feature.TLS)) {
                all.add(
                        TestClients.identities(
                                ports.get(1), new Connector(stores.client(), true, login)));
            }
            return all;
        } catch (ConfigException | IOException | StorageException e) {
            return List.of();
        }
    }

    private ZabraServer start() throws ConfigException, IOException {
        ServerConfig config = ConfigReader.ofThisProcess().read(file(), List.of()).config();
        config.dirs().create();
        return ZabraServer.start(config);
    }

    @Override
    public void close() throws IOException {
        stranger.close();
    }
}
