package zabra.interop.life;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.SocketFactory;
import javax.net.ssl.SSLSocket;
import org.apache.kerby.kerberos.kerb.KrbException;
import zabra.fixtures.OwnPorts;
import zabra.interop.ensemble.NamespaceNetwork;
import zabra.interop.server.Authority;
import zabra.interop.server.Digests;
import zabra.interop.server.Kdc;
import zabra.interop.server.ServerOptions;
import zabra.protocol.Zxid;

/**
 * The machines of one test with their files: five for servers and one for clients. Each has a host
 * name, and a network namespace if this process may make some.
 */
final class Site implements AutoCloseable {
    static final int CLIENTS = 6;

    private final Path directory;
    private final Protection protection;
    private final Authority authority;
    private final int clientPort = OwnPorts.next();
    private final String serverPorts = OwnPorts.next() + ":" + OwnPorts.next();

    /** Null if the machines are addresses of the loopback interface. */
    private final NamespaceNetwork network;

    /** Null without Kerberos. */
    private final Kdc kdc;

    private SocketFactory probe;

    Site(Path directory, Protection protection) throws Exception {
        this.directory = directory;
        this.protection = protection;
        authority = new Authority(directory, "authority");
        probe =
                protection.hasTls()
                        ? authority.context(authority.issue("CN=probe", 30)).getSocketFactory()
                        : SocketFactory.getDefault();
        boolean isolated =
                !"relay".equals(System.getProperty("interop.network"))
                        && NamespaceNetwork.isPossible();
        network = isolated ? new NamespaceNetwork(CLIENTS) : null;
        kdc = protection == Protection.KERBEROS ? Kdc.start(directory.resolve("kdc")) : null;
        for (int id = 1; id <= CLIENTS; id++) {
            Files.createDirectories(home(id).resolve("data"));
            Files.writeString(home(id).resolve("data/myid"), id + "\n");
            writeHosts(id);
            renewCertificate(id);
            Files.writeString(
                    home(id).resolve("jaas.conf"), kdc == null ? passwords() : kerberos(id));
            Files.writeString(
                    home(id).resolve("java.env"),
                    "SERVER_JVMFLAGS=\"$SERVER_JVMFLAGS -Xmx128m -XX:+PrintGCDateStamps\"\n");
        }
    }

    boolean hasNamespaces() {
        return network != null;
    }

    /** Call it only if the site {@linkplain #hasNamespaces has namespaces}. */
    NamespaceNetwork network() {
        return network;
    }

    Authority authority() {
        return authority;
    }

    Path home(int id) {
        return directory.resolve(host(id));
    }

    static String host(int id) {
        return "zabra-" + id;
    }

    private String address(int id) {
        return network == null ? "127.0.0." + (10 + id) : network.inside(id);
    }

    String connectString(List<Integer> ids) {
        return ids.stream().map(id -> host(id) + ":" + clientPort).collect(Collectors.joining(","));
    }

    /** The server line, from its number on. */
    String line(int id) {
        return id
                + "="
                + host(id)
                + ":"
                + serverPorts
                + (protection.hasTls() ? ";;" : ";")
                + (network == null ? host(id) + ":" : "")
                + clientPort;
    }

    private void writeHosts(int id) throws IOException {
        Path file = home(id).resolve("hosts");
        if (network != null) {
            network.writeHosts(id, file);
            return;
        }
        List<String> lines = new ArrayList<>(List.of("127.0.0.1 localhost"));
        IntStream.rangeClosed(1, CLIENTS)
                .forEach(each -> lines.add(address(each) + " " + host(each)));
        Files.write(file, lines);
    }

    X509Certificate renewCertificate(int id) throws Exception {
        return writeKeys(id, "keys.pem", authority, 90);
    }

    /** Writes a key store with the names of that machine into its directory. */
    X509Certificate writeKeys(int id, String file, Authority signer, int days) throws Exception {
        // ZooKeeper checks a caller's certificate by its address.
        CertificateBuilder names =
                new CertificateBuilder()
                        .addSanDnsName(host(id))
                        .addSanIpAddress(NamespaceNetwork.address(id));
        X509Bundle bundle = signer.issue("CN=" + host(id), days, names);
        authority.write(host(id) + "/" + file, bundle);
        return bundle.getCertificate();
    }

    private static String passwords() {
        return """
        Server { MODULE user_app="one"; };
        Client { MODULE username="app" password="one"; };
        QuorumServer { MODULE user_peer="two"; };
        QuorumLearner { MODULE username="peer" password="two"; };
        """
                .replace("MODULE", "org.apache.zookeeper.server.auth.DigestLoginModule required");
    }

    private String kerberos(int id) throws Exception {
        String kdcHost = network == null ? "127.0.0.1" : network.expose(id, kdc.port());
        Files.writeString(
                home(id).resolve("krb5.conf"),
                Files.readString(kdc.config()).replace("127.0.0.1", kdcHost));
        String entry = kdc.jaasEntry("zookeeper/" + host(id));
        return String.join(entry, "Server", "Client", "QuorumServer", "QuorumLearner", "");
    }

    /** Writes a zoo.cfg with ZooKeeper's keys only. */
    void configure(int id, List<Integer> members) throws IOException {
        List<String> lines =
                new ArrayList<>(
                        List.of(
                                "dataDir=" + home(id).resolve("data"),
                                "tickTime=2000",
                                "initLimit=20",
                                "syncLimit=10",
                                "maxSessionTimeout=90000",
                                "preAllocSize=256",
                                "autopurge.purgeInterval=30m",
                                "admin.enableServer=false",
                                "reconfigEnabled=true",
                                "DigestAuthenticationProvider.superDigest=super:"
                                        + Digests.of(ServerOptions.SUPER_AUTH)));
        // As in ZooKeeper's sample file, the first servers have no client port in their lines.
        boolean sample = network != null && !protection.hasTls() && id <= 3;
        if (sample) {
            lines.add("clientPort=" + clientPort);
        }
        members.forEach(each ->
                lines.add("server." + (sample ? line(each).replaceAll(";.*", "") : line(each))));
        if (protection.hasTls()) {
            lines.add("serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory");
            lines.add("sslQuorum=true");
            lines.add("ssl.quorum.hostnameVerification=true");
            for (String prefix : List.of("ssl.", "ssl.quorum.")) {
                stores(id, prefix).forEach((key, file) -> lines.add(key + "=" + file));
            }
        }
        if (protection.hasSasl()) {
            lines.addAll(
                    List.of(
                            "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider",
                            "sessionRequireClientSASLAuth=true",
                            "quorum.auth.enableSasl=true",
                            "quorum.auth.learnerRequireSasl=true",
                            "quorum.auth.serverRequireSasl=true",
                            "quorum.auth.kerberos.servicePrincipal=zookeeper/_HOST"));
        }
        Files.write(home(id).resolve("zoo.cfg"), lines);
    }

    private Map<String, String> stores(int id, String prefix) {
        return Map.of(
                prefix + "keyStore.location",
                home(id).resolve("keys.pem").toString(),
                prefix + "trustStore.location",
                authority.trustStore().toString());
    }

    /** The system properties of every JVM on that machine. */
    Map<String, String> properties(int id) {
        Map<String, String> all = new TreeMap<>();
        all.put("jdk.net.hosts.file", home(id).resolve("hosts").toString());
        if (protection.hasSasl()) {
            all.put("java.security.auth.login.config", home(id).resolve("jaas.conf").toString());
        }
        if (protection.hasSasl() && kdc == null) {
            all.put("zookeeper.fips-mode", "false");
        }
        if (kdc != null) {
            all.put("java.security.krb5.conf", home(id).resolve("krb5.conf").toString());
        }
        return all;
    }

    /** Those of a client. */
    Map<String, String> clientProperties(int id) {
        Map<String, String> all = properties(id);
        if (protection.hasTls()) {
            all.put("zookeeper.client.secure", "true");
            all.put("zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty");
            all.putAll(stores(id, "zookeeper.ssl."));
        }
        return all;
    }

    /** A command on that machine, in its directory. */
    ProcessBuilder command(int id, List<String> words) {
        List<String> all = new ArrayList<>(network == null ? List.of() : network.command(id));
        all.addAll(words);
        return new ProcessBuilder(all).directory(home(id).toFile()).redirectErrorStream(true);
    }

    /** Four-letter words use these sockets from now on. */
    void probeWith(SocketFactory sockets) {
        probe = sockets;
    }

    private Socket connect(int id) throws IOException {
        Socket socket = probe.createSocket(address(id), clientPort);
        socket.setSoTimeout(10_000);
        return socket;
    }

    String srvr(int id) throws IOException {
        return ask(id, "srvr");
    }

    long epoch(int id) throws IOException {
        return Zxid.epoch(zxid("Zxid: ", srvr(id)));
    }

    /** The zxid that follows this label in a server's answer. */
    static long zxid(String label, String text) {
        return Long.decode(
                Pattern.compile(label + "(0x\\w+)")
                        .matcher(text)
                        .results()
                        .findFirst()
                        .orElseThrow(() -> new AssertionError(text))
                        .group(1));
    }

    String ask(int id, String word) throws IOException {
        try (Socket socket = connect(id)) {
            socket.getOutputStream().write(word.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** The certificate that the server shows to a new client. */
    Certificate certificate(int id) throws IOException {
        try (SSLSocket socket = (SSLSocket) connect(id)) {
            Certificate shown = socket.getSession().getPeerCertificates()[0];
            socket.getSession().invalidate();
            return shown;
        }
    }

    @Override
    public void close() throws KrbException {
        if (network != null) {
            network.close();
        }
        if (kdc != null) {
            kdc.close();
        }
    }
}
