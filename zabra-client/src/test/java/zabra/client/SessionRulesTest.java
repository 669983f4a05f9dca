package zabra.client;

import static org.assertj.core.api.Assertions.assertThat;
import static zabra.protocol.ErrorCode.OK;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.client.ScriptedDriver.Line;
import zabra.client.session.SessionMachine;
import zabra.protocol.Acl;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;
import zabra.protocol.ReplyHeader;
import zabra.protocol.RequestHeader;

/** The rules of a session, in scripted time. */
final class SessionRulesTest {
    private static final byte[] SECRET = {1};

    private final ScriptedDriver driver = new ScriptedDriver(1);
    private final List<Object> seen = new ArrayList<>();
    private final ClientBuilder builder = ZabraClient.to("a,b");

    private ZabraClient start() {
        return ClientSession.connect(builder, driver);
    }

    private ZabraClient connected() {
        ZabraClient client = start();
        driver.line().accept();
        return client;
    }

    private void watch(ZabraClient client, Watcher watcher) {
        client.exists("/w", watcher);
        driver.line().answer(OpCode.EXISTS, ErrorCode.NONODE);
    }

    private static void assertFailed(Reply<?> reply, ErrorCode code, boolean uncertain) {
        ClientException failure = (ClientException) reply.exceptionNow();
        assertThat(failure.code()).isEqualTo(code);
        assertThat(failure.isUncertain()).isEqualTo(uncertain);
    }

    @Test
    void clientsSpreadOverTheAddressesOfANameAndLeaveASilentOne() {
        for (int seed = 0; seed < 40; seed++) {
            ScriptedDriver own = new ScriptedDriver(seed);
            ClientSession.connect(ZabraClient.to("pair"), own);
            Line first = own.line().accept();
            seen.add(first.server);
            first.silent = true;
            own.advance(1_600);
            assertThat(own.line().server).isNotEqualTo(first.server);
            assertThat(own.line().greeting.sessionId()).isEqualTo(ScriptedDriver.SESSION);
        }
        assertThat(Collections.frequency(seen, "first")).isBetween(10, 30);
    }

    @Test
    void theOnlyServerMayBeSilentForTwoThirdsOfTheTimeout() {
        ClientSession.connect(ZabraClient.to("a"), driver);
        Line line = driver.line().accept();
        line.silent = true;
        driver.advance(5_200);
        assertThat(line.closed).isFalse();
        driver.advance(133);
        assertThat(line.closed).isTrue();
    }

    @Test
    void unaskedPingRepliesShowThatAServerLives() {
        ZabraClient client = connected();
        Line line = driver.line();
        line.silent = true;
        Reply<Void> slowed = client.sync("/");
        for (int i = 0; i < 80; i++) {
            driver.advance(250);
            line.frame(new ReplyHeader(RequestHeader.PING_XID, 0, 0)::write);
        }
        line.answer(OpCode.SYNC, OK);
        assertThat(slowed).isCompleted();
    }

    @Test
    void aPauseOfTheClientIsNotSilenceOfTheServer() {
        ZabraClient client = connected();
        client.sync("/");
        driver.pause(3_000);
        driver.advance(1);
        assertThat(client.state()).isEqualTo(SessionState.CONNECTED);
    }

    @Test
    void slowServersGetMoreTimeBeforeARequestFails() {
        builder.connectionWait(Duration.ZERO);
        Reply<Void> reply = start().sync("/");
        driver.advance(6_500);
        assertThat(driver.lines).hasSize(3);
        driver.line().accept().answer(OpCode.SYNC, OK);
        assertThat(reply).isCompleted();
    }

    @Test
    void aLookUpThatOutlastsTheConnectTimeoutIsUsedAndFailsNoRequest() {
        driver.lookUpMillis = 20_000;
        builder.connectionWait(Duration.ZERO).silenceTimeout(Duration.ofDays(1));
        Reply<Void> reply =
                ClientSession.connect(builder.sessionTimeout(Duration.ofSeconds(18)), driver)
                        .sync("/");
        driver.advance(20_000);
        driver.line().accept().answer(OpCode.SYNC, OK);
        assertThat(reply).isCompleted();
    }

    @Test
    void aSessionWithoutAServerExpiresAndTellsItsWatchers() {
        ZabraClient client = connected();
        watch(
                client,
                new Watcher() {
                    @Override
                    public void onEvent(WatchEvent event) {
                        seen.add(event);
                    }

                    @Override
                    public void onSessionState(SessionState state) {
                        seen.add(state);
                    }
                });
        driver.line().cut();
        Reply<Void> waiting = client.sync("/");
        driver.advance(10_000);
        assertThat(seen).containsExactly(SessionState.CONNECTING);
        driver.advance(1_000);
        assertThat(seen).containsExactly(SessionState.CONNECTING, SessionState.EXPIRED);
        assertFailed(waiting, ErrorCode.SESSIONEXPIRED, false);
    }

    @Test
    void credentialsWithoutAReplyAreSentAgain() {
        ZabraClient client = connected();
        client.addAuth("digest", SECRET);
        client.delete("/a", 0);
        driver.line().cut();
        driver.line().accept().answer(OpCode.AUTH, OK);
        driver.line().answer(OpCode.DELETE, OK);
    }

    @Test
    void nothingIsSentAfterRefusedCredentials() {
        ZabraClient client = connected();
        client.addAuth("unknown", SECRET);
        Reply<Void> write = client.delete("/a", 0);
        driver.line().answer(OpCode.AUTH, ErrorCode.AUTHFAILED);
        driver.advance(5_000);
        assertThat(client.state()).isEqualTo(SessionState.AUTH_FAILED);
        assertFailed(write, ErrorCode.AUTHFAILED, false);
        assertThat(driver.lines)
                .singleElement()
                .satisfies(line -> assertThat(line.requests).isEmpty());
    }

    @Test
    void aServerWithoutSaslFailsTheLoginUnlessItIsOptional() {
        builder.login(Login.digest("ann", "secret"));
        ZabraClient strict = connected();
        driver.line().answer(OpCode.SASL, OK, out -> out.writeBuffer(null));
        assertThat(strict.state()).isEqualTo(SessionState.AUTH_FAILED);

        builder.loginIfOffered(Login.digest("ann", "secret"));
        ZabraClient lenient = connected();
        driver.line().answer(OpCode.SASL, OK, out -> out.writeBuffer(null));
        assertThat(lenient.state()).isEqualTo(SessionState.CONNECTED);
    }

    @Test
    void aSessionThatBeganReadOnlyIsReplacedWhenTheQuorumReturns() {
        ZabraClient client = ClientSession.connect(ZabraClient.to("a").readOnly(true), driver);
        driver.line().accept(true);
        client.exists("/a");
        driver.line().answer(OpCode.EXISTS, ErrorCode.NONODE);
        driver.advance(1_100);
        assertThat(driver.line().greeting.sessionId()).isZero();
        assertThat(driver.line().greeting.lastZxidSeen()).isZero();
        driver.line().accept();
        assertThat(client.state()).isEqualTo(SessionState.CONNECTED);
    }

    @Test
    void aWriteThatCloseOvertakesIsUncertain() {
        ZabraClient client = connected();
        Reply<Created> write = client.create("/a", null);
        Reply<Void> closed = client.closeAsync();
        driver.advance(5_000);
        assertFailed(write, ErrorCode.SESSIONEXPIRED, true);
        assertThat(write.exceptionNow().toString())
                .endsWith("create /a: the client is closed (it may have been executed)");
        assertThat(closed).isCompleted();
    }

    @Test
    void aReplyWithAWrongXidFailsTheRequest() {
        Reply<Void> reply = connected().sync("/");
        driver.line().frame(new ReplyHeader(99, 0, 0)::write);
        assertFailed(reply, ErrorCode.CONNECTIONLOSS, true);
    }

    @Test
    void throttledWatchesAreSetAgainOnTheSameConnection() {
        ZabraClient client = connected();
        watch(client, seen::add);
        driver.line().cut();
        Line line = driver.line().accept();
        line.answer(OpCode.SET_WATCHES, ErrorCode.THROTTLEDOP);
        driver.advance(100);
        line.answer(OpCode.SET_WATCHES, OK);
        assertThat(client.state()).isEqualTo(SessionState.CONNECTED);
    }

    @Test
    void onlyAnUnsentRequestCanBeCancelled() {
        ZabraClient client = start();
        assertThat(client.create("/a", null).cancel(false)).isTrue();
        assertThat(driver.line().accept().requests).isEmpty();
        assertThat(client.create("/a", null).cancel(false)).isFalse();
    }

    @Test
    void anInvalidPathIsNotSent() {
        ZabraClient client = connected();
        assertFailed(client.exists("/o/"), ErrorCode.BADARGUMENTS, false);
        assertFailed(client.getAll(List.of("/a", "b")), ErrorCode.BADARGUMENTS, false);
        assertThat(driver.line().requests).isEmpty();
        assertThat(client.create("/o/", null, CreateMode.PERSISTENT_SEQUENTIAL, Acl.OPEN))
                .isNotDone();
    }

    @Test
    void aRequestHasADeadlineAlthoughPingsAreAnswered() {
        builder.requestTimeout(Duration.ofSeconds(3));
        ZabraClient client = connected();
        Reply<Void> sent = client.delete("/a", 0);
        driver.advance(2_900);
        assertThat(sent).isNotDone();
        driver.advance(100);
        assertFailed(sent, ErrorCode.REQUESTTIMEOUT, true);
        Reply<Void> unsent = client.delete("/a", 0);
        driver.advance(3_000);
        assertFailed(unsent, ErrorCode.REQUESTTIMEOUT, false);
    }

    @Test
    void aFullQueueRefusesRequestsUntilAReplyComes() {
        builder.maxPendingBytes(400);
        ZabraClient client = connected();
        client.sync("/");
        assertFailed(client.sync("/"), ErrorCode.THROTTLEDOP, false);
        driver.line().answer(OpCode.SYNC, OK);
        assertThat(client.sync("/")).isNotDone();
    }

    @Test
    void theServerKeepsAWatchUntilItsLastWatcherIsRemoved() {
        ZabraClient client = connected();
        Watcher removed = _ -> seen.add("removed");
        watch(client, removed);
        client.exists("/w", _ -> seen.add("kept"));
        client.removeWatcher("/w", removed);
        driver.line().answer(OpCode.EXISTS, ErrorCode.NONODE);
        driver.line().fire(WatchEvent.Type.CREATED, "/w");
        assertThat(seen).containsExactly("kept");

        watch(client, removed);
        client.removeWatcher("/w", removed);
        driver.line().answer(OpCode.REMOVE_WATCHES, OK);
    }

    @Test
    void aSessionCanBeResumed() {
        builder.resume(5, SECRET);
        start();
        assertThat(driver.line().greeting.sessionId()).isEqualTo(5);
        assertThat(driver.line().greeting.password()).isEqualTo(SECRET);
    }

    @Test
    void theLeaseNeedsAWriteAfterARoundTripToTheLeader() {
        ZabraClient client = connected();
        SessionMachine machine = ClientSession.of(client).machine();
        driver.advance(20_000);
        assertThat(machine.leaseEndMillis()).as("after pings").isZero();

        client.sync("/");
        client.delete("/a", 0);
        driver.line().answer(OpCode.SYNC, OK);
        driver.line().answer(OpCode.DELETE, OK);
        assertThat(machine.leaseEndMillis()).as("only the connect request counts").isEqualTo(7_500);

        client.delete("/a", 0);
        driver.advance(900);
        driver.line().answer(OpCode.DELETE, OK);
        assertThat(machine.leaseEndMillis())
                .as("from the sending, not the reply")
                .isEqualTo(25_000);
    }

    @Test
    void aSessionWhoseHandshakesAlwaysFailExpires() {
        ZabraClient client = connected();
        watch(client, seen::add);
        driver.line().cut();
        while (!client.state().isFinal() && driver.nowMillis() < 60_000) {
            driver.line().accept().cut();
        }
        assertThat(client.state()).isEqualTo(SessionState.EXPIRED);
    }

    @Test
    void afterAPauseTheLeaseCountsFromTheLastPingBeforeIt() {
        ZabraClient client = connected();
        driver.advance(20_000);
        driver.pause(5_000);
        for (int i = 0; i < 3; i++) {
            client.delete("/a", 0);
            driver.line().answer(OpCode.DELETE, OK);
        }
        assertThat(ClientSession.of(client).machine().leaseEndMillis()).isEqualTo(27_500);
    }

    @Test
    void aLargeRequestGetsTimeForItsUpload() {
        connected().set("/a", new byte[900_000], -1);
        Line line = driver.line();
        line.silent = true;
        driver.advance(2_500);
        assertThat(line.closed).isFalse();
        driver.advance(700);
        assertThat(line.closed).isTrue();
    }

    @Test
    void autoRecoverRepeatsAReadButNoWrite() {
        builder.autoRecover(true);
        ZabraClient client = connected();
        Reply<?> read = client.exists("/a");
        Reply<?> write = client.delete("/a", -1);
        driver.line().cut();
        driver.line().accept().answer(OpCode.EXISTS, ErrorCode.NONODE);
        assertThat(read).isCompleted();
        assertFailed(write, ErrorCode.CONNECTIONLOSS, true);
        assertThat(driver.line().requests).isEmpty();
    }

    @Test
    void aReadThatBreaksFourConnectionsFails() {
        builder.autoRecover(true);
        Reply<?> read = connected().get("/a");
        for (int i = 0; i < 4; i++) {
            assertThat(read).isNotDone();
            driver.line().cut();
            driver.line().accept();
        }
        assertFailed(read, ErrorCode.CONNECTIONLOSS, true);
    }

    @Test
    void aNewSessionTakesOverWatchesAndReadsButNoWrites() {
        builder.autoRecover(true).listener((state, _) -> seen.add(state));
        ZabraClient client = connected();
        watch(client, event -> seen.add(event.path()));
        driver.line().cut();
        Reply<?> write = client.delete("/a", -1);
        Reply<?> read = client.exists("/a");
        driver.advance(ScriptedDriver.TIMEOUT_MILLIS * 4 / 3 + 200);
        assertFailed(write, ErrorCode.SESSIONEXPIRED, false);
        assertThat(driver.line().greeting.sessionId()).isZero();
        driver.line().accept().answer(OpCode.SET_WATCHES, ErrorCode.OK);
        driver.line().answer(OpCode.EXISTS, ErrorCode.NONODE);
        driver.line().fire(WatchEvent.Type.CREATED, "/w");
        assertThat(read).isCompleted();
        assertThat(seen)
                .endsWith(
                        SessionState.EXPIRED,
                        SessionState.CONNECTING,
                        SessionState.CONNECTED,
                        "/w");
    }
}
