package zabra.interop.ensemble;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static zabra.interop.server.ServerKind.ZABRA;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zabra.interop.server.Await;
import zabra.interop.server.FourLetterWord;
import zabra.interop.server.JavaCommand;
import zabra.interop.server.Releases;
import zabra.interop.server.ServerOptions;
import zabra.interop.wire.RawClient;
import zabra.interop.wire.Request;

/**
 * Three servers of the previous release are updated one at a time, and then put back. The clients
 * of a {@link Load} write all the time, and must lose no session and no acknowledged write.
 *
 * <p>The test builds that release from the history of the repository, which {@code .ci/run} does
 * not need. So it is a long run.
 */
@Tag("soak")
final class RollingUpdateTest {
    @TempDir Path directory;

    @Test
    void noWriteAndNoSessionIsLostThereAndBack() throws Exception {
        // A busy machine must not cause an election.
        ServerOptions current =
                Ensemble.quick().with("tickTime", "5000").with("failover.timeoutMs", "15000");
        ServerOptions previous = current.withVersion(Releases.PREVIOUS_ZABRA);
        // The first command of this build makes its AOT cache. No session must wait for that.
        var _ = JavaCommand.of(ZABRA, current, "zoo.cfg");
        Ensemble ensemble = Ensemble.startDirect(directory, Ensemble.all(ZABRA, 3), previous);
        try (Drill drill = new Drill(ensemble, Pace.BUSY)) {
            for (ServerOptions next : List.of(current, previous)) {
                Member leader = ensemble.leader();
                List<Member> followers = ensemble.followers();
                replace(drill, followers.getFirst(), next);
                moveLeader(drill, followers.getFirst());
                moveLeader(drill, leader);
                replace(drill, followers.getLast(), next);
                replace(drill, leader, next);
            }
            drill.check();
        }
    }

    /**
     * Two voters of four are no quorum, so the previous release must count the promise of the
     * updated voter. That voter marks its promise, because it has lost its data.
     */
    @Test
    void anUpdatedVoterWithoutDataHelpsALeaderOfThePreviousRelease() throws Exception {
        ServerOptions current = Ensemble.quick();
        ServerOptions previous = current.withVersion(Releases.PREVIOUS_ZABRA);
        try (Ensemble ensemble =
                Ensemble.startDirect(directory, Ensemble.all(ZABRA, 4), previous)) {
            // The voter elects again after its copy. With the highest id, it would then lead.
            Member updated = ensemble.member(1);
            try (RawClient client = RawClient.connect(updated.port(), 60_000)) {
                client.succeed(Request.create("/kept", new byte[1], 0));
            }
            ensemble.members().forEach(Member::kill);
            updated.wipe();
            ensemble.configure(updated, current);
            List.of(ensemble.member(2), ensemble.member(3), updated).forEach(ensemble::start);

            updated.awaitServing(Ensemble.PATIENCE);
            assertThat(build(ensemble.leader())).isNotEqualTo(build(updated));
            try (RawClient client = RawClient.connect(updated.port(), 60_000)) {
                client.succeed(Request.setData("/kept", new byte[2], 0));
            }
        }
    }

    private static void replace(Drill drill, Member member, ServerOptions next) throws IOException {
        String before = build(member);
        member.stop();
        drill.ensemble().configure(member, next);
        drill.ensemble().start(member);
        drill.awaitWhole("the time after " + member + " came");
        assertThat(build(member)).as("another build runs").isNotEqualTo(before);
        drill.say(member + " runs " + build(member));
    }

    private static String build(Member member) throws IOException {
        return FourLetterWord.ask(member.port(), "srvr").lines().findFirst().orElseThrow();
    }

    /** A leader hands over on request only if it knows all members as Zabra servers. */
    private static void moveLeader(Drill drill, Member wanted) {
        // Tries again, because a leader refuses while a follower lags.
        Await.until(
                wanted + " takes over",
                Ensemble.PATIENCE,
                () -> {
                    Process command =
                            wanted.askToLead(wanted, "digest:" + ServerOptions.SUPER_AUTH);
                    String output = new String(command.getInputStream().readAllBytes(), UTF_8);
                    drill.say(output.strip());
                    return output.contains("Server " + wanted.id() + " leads.");
                });
        drill.awaitWhole("the time after " + wanted + " took over");
    }
}
