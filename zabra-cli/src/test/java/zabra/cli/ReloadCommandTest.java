package zabra.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.cli.ReloadSite.BOTH;
import static zabra.cli.ReloadSite.DEMANDS;
import static zabra.cli.ReloadSite.JAAS;
import static zabra.cli.ReloadSite.PROVES;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import javax.management.Attribute;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import zabra.client.SessionState;
import zabra.client.ZabraClient;
import zabra.protocol.ErrorCode;
import zabra.server.ServerEnvironment;
import zabra.tools.connect.Credential;

@Tag("slow")
final class ReloadCommandTest {
    @TempDir Path home;
    private ReloadSite site;

    private void start(int servers, String lines) throws Exception {
        site = new ReloadSite(home, servers);
        site.start("4lw.commands.whitelist=conf " + lines);
    }

    @AfterEach
    void stop() {
        site.close();
    }

    private static void assertExit(int code, Run run, String... texts) {
        assertThat(run.code()).as(run.toString()).isEqualTo(code);
        for (String text : texts) {
            assertThat(run.out() + run.err()).contains(text);
        }
    }

    private String conf(int sid) throws IOException {
        return site.servers.ask(sid, "conf");
    }

    @Test
    void eachChangedKeyIsAppliedWaitsOrIsOverridden() throws Exception {
        site = new ReloadSite(home, 1);
        site.servers.flags.put("jute.maxbuffer", "5000");
        site.start("4lw.commands.whitelist=conf");
        assertExit(
                0,
                site.reload("maxClientCnxns=7 tickTime=100 jute.maxbuffer=9000", "--dry-run"),
                "planned     maxClientCnxns");
        assertThat(conf(1)).contains("maxClientCnxns=60");
        assertExit(
                0,
                site.reload(""),
                "applied     maxClientCnxns: not set -> 7",
                "waiting     tickTime",
                "overridden  jute.maxbuffer: not set -> 9000 (-Djute.maxbuffer sets 5000)");
        assertThat(conf(1)).contains("maxClientCnxns=7", "tickTime=3000", "minSessionTimeout=6000");
        assertExit(
                0,
                site.reload("", "--json"),
                "\"changes\":[{\"key\":\"tickTime\",\"state\":\"waiting\"");
        assertThat(site.servers.runLocally("status").out())
                .contains("A restart would change tickTime.")
                .doesNotContain("maxClientCnxns");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "maxSessionTimeout=many",
                "snapCount=1O",
                "config.watch=yes",
                "maxClientCnxs=5",
                "minSessionTimeout=90000",
                "enforce.auth.enabled=ture"
            })
    void aWrongLineChangesNothing(String line) throws Exception {
        start(1, "an.old.key=1");
        assertExit(1, site.reload("maxClientCnxns=7 " + line), "zoo.cfg:10", line.split("=", 2)[0]);
        assertThat(conf(1)).contains("maxClientCnxns=60");
        assertExit(0, site.reload(line.split("=", 2)[0]));
    }

    @Test
    void aReloadTakesBackWhatJmxHasSet() throws Exception {
        start(1, "");
        MBeanServer beans = ManagementFactory.getPlatformMBeanServer();
        ObjectName name =
                new ObjectName(
                        "org.apache.ZooKeeperService:name0=StandaloneServer_port"
                                + site.servers.clientPort(1));
        assertThat(ReloadSite.eventually(() -> beans.isRegistered(name))).isTrue();
        beans.setAttribute(name, new Attribute("MaxClientCnxnsPerHost", 9));
        beans.setAttribute(name, new Attribute("ConnectionDecreaseRatio", 0.5));
        assertExit(
                0,
                site.reload("maxCnxns=8"),
                "maxClientCnxns: 9 -> not set",
                "decrease_ratio: 0.5");
        assertThat(beans.getAttribute(name, "MaxClientCnxnsPerHost")).isEqualTo(60);
        assertThat(beans.getAttribute(name, "MaxCnxns")).isEqualTo(8);
    }

    @Test
    void usersFollowTheirFile() throws Exception {
        start(1, JAAS + "superUser=alice");
        try (ZabraClient alice = site.logIn("alice", "secret")) {
            site.writeJaas("user_alice=secret user_bob=new", "", "");
            assertExit(0, site.reload("superUser"), "applied     the logins in");
            assertThat(
                            ReloadSite.eventually(() ->
                                    ReloadSite.outcome(() ->
                                            alice.get("/zookeeper/zabra/limits").await())
                                            == ErrorCode.NOAUTH))
                    .isTrue();
        }
        Files.writeString(home.resolve("jaas.conf"), "");
        assertExit(1, site.reload("", "--yes"), "no users any more");
        site.logIn("bob", "new").close();
    }

    @Test
    void aLoginAfterAReloadEndsTheWarningAboutItsClient() throws Exception {
        start(1, "enforce.auth.enabled=true enforce.auth.schemes=digest");
        try (ZabraClient slow = ZabraClient.to(site.servers.address(1)).connect()) {
            assertThat(ReloadSite.eventually(() -> slow.state() == SessionState.CONNECTED))
                    .isTrue();
            assertExit(0, site.reload("maxClientCnxns=99", "--yes"), "maxClientCnxns");
            awaitText("(?s).*capacity-client-refused.*", this::status);

            new Credential("digest", "bob:secret").addTo(slow);

            assertThat(ReloadSite.eventually(() -> !status().contains("capacity-client"))).isTrue();
        }
    }

    @Test
    void theStatusNamesEachClientWithAnOldPassword() throws Exception {
        start(1, JAAS);
        try (ZabraClient connected = site.logIn("alice", "secret")) {
            connected.sync("/").await();
            site.writeJaas("user_alice=new old_password_alice=secret", "", "");
            assertExit(0, site.reload(""), "new passwords: alice");
            awaitText("(?s).*capacity-client-refused.*", this::status);
        }
        try (ZabraClient updated = site.logIn("alice", "new")) {
            updated.sync("/").await();
            assertThat(ReloadSite.eventually(() -> !status().contains("capacity-client"))).isTrue();
        }
        try (ZabraClient late = site.logIn("alice", "secret")) {
            late.sync("/").await();
            awaitText("(?s).*capacity-client-refused.*", this::status);
            assertExit(
                    0,
                    site.servers.runLocally("top --view capacity --once"),
                    "which has used the old password of alice");
        }
    }

    @Test
    void onlyAPasswordInUseNeedsAConfirmationToGo() throws Exception {
        start(1, JAAS);
        site.writeJaas("user_alice=new old_password_alice=secret user_bob=unused", "", "");
        assertExit(0, site.reload(""), "new passwords: alice");
        try (ZabraClient late = site.logIn("alice", "secret")) {
            late.sync("/").await();
            site.writeJaas("user_alice=new old_password_alice=secret", "", "");
            assertExit(0, site.reload(""), "removed users: bob");
            site.writeJaas("user_alice=new", "", "");
            assertExit(
                    1, site.reload(""), "to confirm  alice is connected", "needs a confirmation");
            try (ZabraClient again = site.logIn("alice", "secret")) {
                again.sync("/").await();
            }
            assertExit(0, site.reload("", "--yes"), "confirmed   alice is connected");
        }
    }

    @Test
    void aRemovedUserIsNamedAndStaysConnected() throws Exception {
        start(1, JAAS);
        try (ZabraClient alice = site.logIn("alice", "secret")) {
            alice.sync("/").await();
            assertThat(status()).doesNotContain("capacity-client");
            site.writeJaas("user_bob=new", "", "");
            assertExit(
                    1, site.reload(""), "to confirm  alice is connected", "needs a confirmation");
            assertExit(
                    0,
                    site.reload("", "--yes"),
                    "new users: bob",
                    "removed users: alice",
                    "alice is connected with the old login");
            alice.get("/").await();
            awaitText("(?s).*capacity-client-refused.*", this::status);
            assertThat(status()).doesNotContain("alice");
            assertThat(site.servers.runLocally("check").out())
                    .contains("A connected client may be unable to connect again")
                    .doesNotContain("without TLS");
            assertExit(
                    0,
                    site.servers.runLocally("top --view capacity --once"),
                    "whose user alice is removed");
        }
        assertThat(ReloadSite.eventually(() -> !status().contains("capacity-client"))).isTrue();
    }

    @Test
    void theStatusNamesNoUserAndNoComment() throws Exception {
        Path users = Files.createDirectory(home.resolve("users"));
        site = new ReloadSite(home, 1);
        site.writeJaas("user_alice=secret usersDirectory=\"" + users + "\"", "", "");
        site.start(JAAS + "4lw.commands.whitelist=safe status.accept=tls-off,backup-none\t#hidden");
        Files.writeString(users.resolve("carol"), "");
        awaitText("(?s).*a password file in.*", () -> site.servers.ask(1, "safe"));
        assertThat(site.servers.ask(1, "safe"))
                .contains("\"accepted\":[\"tls-off\"]")
                .doesNotContain("carol", "hidden");
        assertExit(1, site.reload("", "--dry-run"), "carol must have one line");
    }

    @Test
    void unknownEntriesAreNamed() throws Exception {
        start(1, "");
        Run run =
                site.reload(
                        "status.accept=backup-non,tls-off 4lw.commands.whitelist=mtnr,ruok,safe",
                        "--yes");
        assertExit(0, run, "will be able to send these four-letter words: safe.");
        assertExit(0, run, "\"backup-non\" is not", "\"mtnr\" is not");
        assertThat(run.out().lines()).filteredOn(line -> line.contains("warning")).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({
        "client.portUnification=false, client.portUnification=true, TLS",
        "sessionRequireClientSASLAuth=true, sessionRequireClientSASLAuth, a login"
    })
    void shuttingClientsOutAndLettingThemInNeedsAConfirmation(
            String strict, String open, String lack) throws Exception {
        start(1, BOTH + JAAS);
        try (ZabraClient client = site.servers.connect(1)) {
            assertExit(1, site.reload(strict), "127.0.0.1 has 1 session without " + lack, "--yes");
            client.get("/").await();
            assertExit(0, site.reload("", "--yes"));
            var _ = client.get("/");
            assertThat(ReloadSite.eventually(() -> client.state() != SessionState.CONNECTED))
                    .isTrue();
            assertExit(1, site.reload(open), "to confirm");
            assertExit(0, site.reload("", "--yes"));
        }
    }

    @Test
    void openConnectionsAndLoginsLoseTheirPrivileges() throws Exception {
        site = new ReloadSite(home, 1);
        String superKey = "DigestAuthenticationProvider.superDigest";
        site.start(
                "load.administrators=%s %s=%s console.port=%s"
                        .formatted(
                                InProcessEnsemble.digest("ops"),
                                superKey,
                                InProcessEnsemble.digest("root").replace("digest:", ""),
                                site.servers.consolePort(1)));
        assertExit(
                0,
                site.servers.runLocally(
                        "access apply "
                                + Files.writeString(
                                        home.resolve("rules"),
                                        "protect /\n[a]\nclient sasl:a\nsubtree /a all\n")));
        ConsoleCaller console = new ConsoleCaller(site.servers.consolePort(1));
        console.logIn("digest", "root", "secret");
        assertThat(console.call("state", "{}")).contains("'administrator':true");
        try (ZabraClient ops = site.servers.connect(1, "ops")) {
            ops.get("/").await();
            site.set("load.administrators " + superKey);
            assertExit(
                    1,
                    Run.of(
                            "reload",
                            "--server=" + site.servers.address(1),
                            "--auth=digest:ops:secret"),
                    "would be no administrator");
            assertExit(1, site.reload(""), "will name nobody");
            assertExit(0, site.reload("", "--yes"));
            assertThat(ReloadSite.outcome(() -> ops.get("/").await())).isEqualTo(ErrorCode.NOAUTH);
        }
        assertThat(console.call("state", "{}")).contains("LOGIN_ENDED");
    }

    @Test
    void aFileThatEndsInsideAValueNeedsAConfirmation() throws Exception {
        start(1, "");
        Path file = site.servers.file(1);
        String text = Files.readString(file);
        Files.writeString(file, text + "maxCnxns=5000");
        assertExit(0, site.servers.runLocally("reload"));
        Files.writeString(file, text + "maxCnxns=5");
        assertExit(1, site.servers.runLocally("reload"), "half written");
    }

    @Test
    void theModesOfTlsWaitForTheirCertificate() throws Exception {
        start(1, BOTH);
        assertExit(
                0,
                site.reload(
                        "tls.certificate tls.key tls.authority client.portUnification"
                                + " portUnification"),
                "waiting     client.portUnification");
        assertThat(site.write(1, 1)).isEqualTo(ErrorCode.OK);
        assertExit(1, site.reload(BOTH + "tls.key=HOME/missing"), "would not start");
    }

    @Test
    void aWatchedFileNeedsNoCommand() throws Exception {
        start(1, "config.watch=true");
        site.set("4lw.commands.whitelist=*");
        assertThat(ReloadSite.eventually(() -> site.servers.ask(1, "ruok").equals("imok")))
                .isTrue();
    }

    @Test
    void theStatusAndAReloadWorkBeforeAndAfterAFastFailover() throws Exception {
        start(3, "4lw.commands.whitelist=*");
        awaitText("(?s).*failover_timeout_ms\\t[1-9].*", () -> site.servers.ask(1, "mntr"));
        assertExit(0, site.reload("maxClientCnxns=7", "--all"));
        awaitText("(?s).*1 more server may fail.*", this::status);

        // The commands run beside server 1, so another server must lead and stop.
        assertThat(
                        ReloadSite.eventually(() ->
                                site.servers.runLocally("ensemble lead 3 --local").code() == 0))
                .isTrue();
        site.servers.stop(3);
        awaitText("(?s)At risk.*", this::status);
        site.servers.start(3);
        awaitText("(?s).*1 more server may fail.*", this::status);
        assertExit(0, site.reload("maxClientCnxns=8", "--all"));
        assertThat(conf(3)).contains("maxClientCnxns=8");
    }

    /** With the default timeout, a busy machine may cause an election at any time. */
    private static void awaitText(String pattern, Callable<String> text) throws Exception {
        if (!ReloadSite.eventually(() -> text.call().matches(pattern))) {
            assertThat(text.call()).matches(pattern);
        }
    }

    private String status() {
        return site.servers.runLocally("status").out();
    }

    @Test
    void allStopsAtTheFirstFailureAndNeedsNoQuorum() throws Exception {
        start(3, "");
        assertExit(
                1,
                site.reload("maxClientCnxns=7 2:snapCount=x", "--all"),
                "stops at server 2",
                "Reloaded: server 1. Not reloaded: server 2, server 3.");
        assertThat(conf(1)).contains("maxClientCnxns=7");
        assertThat(conf(3)).contains("maxClientCnxns=60");
        site.servers.stop(2);
        site.servers.stop(3);
        assertExit(1, site.reload("", "--all"), "Server 2 has changed nothing", "without --all");
        assertExit(0, site.reload("4lw.commands.whitelist=ruok"));
        assertThat(site.servers.ask(1, "ruok")).isEqualTo("imok");
    }

    @Test
    void allSaysWhoHasReloadedIfItIsStoppedAtAFrozenMember() throws Exception {
        start(3, "");
        site.servers.stop(2);
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket frozen = new ServerSocket(site.servers.clientPort(2), 0, loopback)) {
            frozen.setSoTimeout(120_000);
            Process command =
                    new ProcessBuilder(
                                    Run.process("reload", "--all", site.servers.file(1).toString()))
                            .redirectErrorStream(true)
                            .start();
            try (var _ = frozen.accept()) {
                command.toHandle().destroy();
                assertThat(command.inputReader().lines().toList().getLast())
                        .startsWith("Reloaded: ");
            } finally {
                command.destroyForcibly();
            }
        }
    }

    @Test
    void aMemberThatIsLeftOutReceivesLongWrites() throws Exception {
        start(3, "forceSnapshotSync=true");
        assertThat(site.write(1, 2_000_000)).isEqualTo(ErrorCode.CONNECTIONLOSS);
        assertExit(0, site.reload("1:jute.maxbuffer=4000000"));
        assertThat(site.write(1, 2_000_000)).isEqualTo(ErrorCode.OK);
        assertThat(site.write(1, 3_000_000)).isEqualTo(ErrorCode.MARSHALLINGERROR);
        assertExit(
                0,
                site.reload(
                        "1:jute.maxbuffer 2:jute.maxbuffer=4000000 3:jute.maxbuffer=4000000",
                        "--all --yes"));
        assertThat(site.write(2, 3_000_000)).isEqualTo(ErrorCode.OK);
        site.servers.connect(1).close();
        site.servers.stop(1);
        assertThat(site.write(2, 3_000_001)).isEqualTo(ErrorCode.OK);
        site.servers.start(1);
        site.servers.stop(3);
        assertExit(1, site.reload("jute.maxbuffer=5000000"), "Server 3 has not proved");
        site.servers.start(ServerEnvironment.system().withMemory(32 << 20, 32 << 20), 3);
        assertExit(1, site.reload(""), "Server 3 has memory only for");
    }

    @Test
    void stepsInTheWrongOrderAreRefused() throws Exception {
        String first = BOTH + "sslQuorum=false " + JAAS + "quorum.auth.enableSasl=true";
        start(3, first + " 3:portUnification");
        assertExit(1, site.reload("sslQuorum"), "cannot connect to server 3");
        site.servers.stop(3);
        site.set(first);
        site.servers.start(3);
        assertExit(1, site.reload("portUnification"), "needs portUnification=true");
        assertExit(1, site.reload("sslQuorum"), "Server 2 still connects without TLS");
        assertExit(
                1,
                site.reload("portUnification=true " + PROVES + DEMANDS),
                "Server 2 does not log in yet");
        assertExit(0, site.reload("quorum.auth.serverRequireSasl", "--all"));
        assertExit(0, site.reload("portUnification " + DEMANDS, "--all"));
        assertExit(1, site.reload(first, "--all --yes"), "cannot connect to server 2");
        assertThat(site.write(1, 1)).isEqualTo(ErrorCode.OK);
    }

    @Test
    void thePasswordBetweenServersChangesThroughASecondUser() throws Exception {
        start(3, JAAS + "quorum.auth.enableSasl=true " + PROVES + DEMANDS);
        assertExit(1, reloadLogins("user_zk=two", "username=zk password=two"), "cannot connect");
        assertExit(0, reloadLogins("user_zk=one user_next=two", "username=zk password=one"));
        assertExit(
                1,
                reloadLogins("user_next=two", "username=next password=two"),
                "still uses a login");
        assertExit(0, reloadLogins("user_zk=one user_next=two", "username=next password=two"));
        assertExit(0, reloadLogins("user_next=two", "username=next password=two"));
        site.servers.stop(3);
        site.servers.start(3);
    }

    @Test
    void anAnnouncedServerJoinsAlthoughOnlyListedServersAreAdmitted() throws Exception {
        start(3, "reconfigEnabled=true config.update=false");
        assertThat(site.servers.runLocally("status").out()).contains("[join-open]");
        assertExit(0, site.reload("member.admit=listed", "--all"));
        assertThat(site.servers.runLocally("status").out()).doesNotContain("[join-open]");
        String line = site.servers.quorumAddress(4) + ";" + site.servers.address(4);
        site.servers.lines.put(4, line);
        site.servers.launch(ServerEnvironment.system(), 4);
        assertExit(0, site.servers.runLocally("ensemble add 4=" + line + " --local"));
        assertThat(site.write(4, 1)).isEqualTo(ErrorCode.OK);
    }

    @Test
    void aVoterIsAddedAndRemovedWithoutReconfigurationAlthoughOnlyListedServersAreAdmitted()
            throws Exception {
        start(3, "member.admit=listed");
        InProcessEnsemble servers = site.servers;
        servers.lines.put(4, servers.quorumAddress(4) + ";" + servers.address(4));
        servers.launch(ServerEnvironment.system(), 4);
        assertThat(Run.of("reload", servers.write(1).toString()).code())
                .as("unconfirmed")
                .isNotZero();
        for (int sid = 1; sid <= 3; sid++) {
            Run run = Run.of("reload", servers.write(sid).toString(), "--yes");
            assertExit(0, run, "the admission of server 4 at 127.0.0.1");
        }
        servers.connect(4).close();
        restartWhileTheOthersWrite();

        servers.lines.remove(4);
        restartWhileTheOthersWrite();
        servers.stop(4);
        assertThat(site.write(1, 1)).isEqualTo(ErrorCode.OK);
    }

    @Test
    void aRequiredLoginShutsOutServersUntilTheFilesListThem() throws Exception {
        start(3, "");
        InProcessEnsemble servers = site.servers;
        assertThat(servers.offersAnEpochTo(4)).isTrue();
        site.set("enforce.auth.enabled=true enforce.auth.schemes=digest");
        for (int sid = 1; sid <= 3; sid++) {
            assertExit(0, Run.of("reload", servers.write(sid).toString(), "--yes"));
        }
        assertThat(servers.offersAnEpochTo(4)).isFalse();

        servers.lines.put(4, servers.quorumAddress(4) + ";" + servers.address(4));
        servers.launch(ServerEnvironment.system(), 4);
        for (int sid = 1; sid <= 3; sid++) {
            servers.write(sid);
        }
        servers.connect(4, "alice").close();
        assertThat(servers.offersAnEpochTo(9)).isFalse();

        site.set("enforce.auth.enabled=true enforce.auth.schemes=digest member.admit=any");
        for (int sid = 1; sid <= 3; sid++) {
            Run run = Run.of("reload", servers.write(sid).toString(), "--yes");
            assertExit(0, run, "member.admit", "Servers that are no members will be able to join");
        }
        assertThat(servers.offersAnEpochTo(9)).isTrue();
    }

    @Test
    void theCheckSaysThatARequiredLoginWillShutOutAnUnlistedServer() throws Exception {
        start(3, "4lw.commands.whitelist=*");
        InProcessEnsemble servers = site.servers;
        String warning = "will refuse the unlisted servers";
        String[] check = {
            "check",
            servers.file(1).toString(),
            "--set=enforce.auth.enabled=true",
            "--set=enforce.auth.schemes=digest"
        };
        assertThat(Run.of(check).out()).doesNotContain(warning);
        servers.lines.put(4, servers.quorumAddress(4) + ";" + servers.address(4));
        servers.start(4);

        assertThat(Run.of(check).out()).contains(warning);
        assertThat(Run.of("check", check[1]).out()).doesNotContain(warning);
    }

    @Test
    void aReconfigThatLacksAQuorumAdmitsItsNewServersDespiteARequiredLogin() throws Exception {
        start(
                3,
                "reconfigEnabled=true config.update=false enforce.auth.enabled=true"
                        + " enforce.auth.schemes=digest");
        InProcessEnsemble servers = site.servers;
        servers.lines.put(4, servers.quorumAddress(4) + ";" + servers.address(4));
        String reconfig =
                "shell --local %s reconfig -members server.1=%s,server.4=%s"
                        .formatted(servers.file(1), servers.lines.get(1), servers.lines.get(4));
        servers.launch(ServerEnvironment.system(), 4);

        assertExit(1, Run.of(reconfig.split(" ", -1)), "quorum");
        servers.connect(4, "alice").close();
        assertExit(0, Run.of(reconfig.split(" ", -1)));
    }

    private void restartWhileTheOthersWrite() throws Exception {
        for (int sid = 1; sid <= 3; sid++) {
            site.servers.stop(sid);
            assertThat(site.write(sid % 3 + 1, 1)).isEqualTo(ErrorCode.OK);
            site.servers.start(sid);
        }
    }

    private Run reloadLogins(String members, String own) throws IOException {
        site.writeJaas("user_alice=secret", members, own);
        return site.reload("", "--all");
    }

    @ParameterizedTest
    @CsvSource({"1, true", "3, true", "3, false"})
    void anAdministratorReloadsHerOwnNewPassword(int servers, boolean othersReachable)
            throws Exception {
        site = new ReloadSite(home, servers);
        site.start(BOTH + JAAS + "load.administrators=sasl:alice");
        if (!othersReachable) {
            String onlyTls = "2:client.portUnification=false 3:client.portUnification=false";
            assertExit(0, site.reload(onlyTls, "--all", "--yes"));
        }
        try (ZabraClient other = site.logIn("alice", "secret")) {
            other.get("/zookeeper/zabra/limits").await();
            site.writeJaas("user_alice=new", "", "");

            Run run =
                    Run.of(
                            "reload",
                            "--all",
                            "--yes",
                            "--server=" + site.servers.address(1),
                            "--client-configuration=" + home + "/client.properties");

            assertExit(0, run, othersReachable ? "Reloaded: server 1" : "Reloaded: server 2");
            assertThat(run.out().lines().filter(line -> line.contains("new passwords")))
                    .as(run.out())
                    .hasSize(servers);
            assertThat(ReloadSite.eventually(() -> other.state() != SessionState.CONNECTED))
                    .isTrue();
        }
        try (ZabraClient again = site.logIn("alice", "new")) {
            again.get("/zookeeper/zabra/limits").await();
        }
    }

    @Test
    void anAdministratorCannotRemoveHerOwnUser() throws Exception {
        start(1, JAAS + "load.administrators=sasl:alice");
        site.logIn("alice", "secret").close();
        site.writeJaas("user_bob=secret", "", "");

        assertExit(
                1,
                Run.of(
                        "reload",
                        "--yes",
                        "--server=" + site.servers.address(1),
                        "--client-configuration=" + home + "/client.properties"),
                "would be no administrator's");
    }

    @Test
    void aSuperDigestInUseNeedsAConfirmationToGo() throws Exception {
        String key = "DigestAuthenticationProvider.superDigest";
        start(1, key + "=" + InProcessEnsemble.digest("root").replace("digest:", ""));
        try (ZabraClient root = site.servers.connect(1, "root")) {
            root.get("/").await();
            assertExit(1, site.reload(key), "to confirm  root is connected");
        }
    }

    @Test
    void aSmallerRightDoesNotKeepALargerOneAlive() throws Exception {
        String key = "SASLAuthenticationProvider.superPassword";
        start(1, JAAS + "load.administrators=ip:127.0.0.1 " + key + "=secret");
        try (ZabraClient client = site.logIn("super", "secret")) {
            client.get("/").await();

            assertExit(0, site.reload(key, "--yes"), "the reload disconnects the client");

            assertThat(ReloadSite.eventually(() -> client.state() != SessionState.CONNECTED))
                    .isTrue();
        }
    }

    @Test
    void theCheckNamesAByteOrderMarkInTheJaasFile() throws Exception {
        site = new ReloadSite(home, 1);
        site.set(JAAS);
        Path jaas = home.resolve("jaas.conf");
        Files.writeString(jaas, "\uFEFF" + Files.readString(jaas));

        assertExit(0, site.servers.runLocally("server --check"), "begins with a byte-order mark");
    }
}
