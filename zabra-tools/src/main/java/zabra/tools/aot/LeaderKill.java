package zabra.tools.aot;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import zabra.bench.BenchException;
import zabra.bench.crowd.Cue;
import zabra.client.FourLetterWord;
import zabra.protocol.WordAnswer;

/** Kills the leader of the training ensemble while clients write. */
final class LeaderKill implements Cue {
    private static final int TIMEOUT_MILLIS = 30_000;

    private final TrainingServer process;
    private final List<InetSocketAddress> members;
    private InetSocketAddress victim;

    /**
     * @param members in the order of {@link TrainedMembers#flag}
     */
    LeaderKill(TrainingServer process, List<InetSocketAddress> members) {
        this.process = process;
        this.members = members;
    }

    @Override
    public void reached(String point) {
        // No leader means that an election runs already, which trains the same code.
        victim = members.stream().filter(LeaderKill::leads).findFirst().orElse(null);
        if (victim != null) {
            try {
                process.killMember(members.indexOf(victim));
            } catch (IOException e) {
                throw new BenchException("the server takes no input: " + e.getMessage());
            }
        }
    }

    @Override
    public boolean given() {
        return victim == null || !leads(victim);
    }

    private static boolean leads(InetSocketAddress member) {
        try {
            String answer = FourLetterWord.ask(member, "srvr", TIMEOUT_MILLIS, Socket::new);
            return new WordAnswer(answer).mode().equals("leader");
        } catch (IOException e) {
            return false;
        }
    }
}
