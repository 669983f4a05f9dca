package zabra.tools.connect;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.util.Optional;
import java.util.OptionalLong;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import zabra.admin.operations.Operations;
import zabra.admin.operations.OwnWord;
import zabra.admin.survey.MemberStatus;
import zabra.admin.survey.MemberStatus.Obstacle;
import zabra.client.FourLetterWord;
import zabra.client.Sockets;
import zabra.consensus.quorum.InvalidMembershipException;
import zabra.consensus.quorum.Membership;
import zabra.json.JsonReader;
import zabra.protocol.WordAnswer;

/** Asks one server by four-letter words, which write nothing. */
final class WordProbe {
    private final InetSocketAddress address;
    private final Sockets sockets;
    private final int timeoutMillis;
    private final ServerAnswers answers;

    WordProbe(InetSocketAddress address, Sockets sockets, Purpose purpose, ServerAnswers answers) {
        this.address = address;
        this.sockets = sockets;
        this.timeoutMillis = purpose.wordMillis;
        this.answers = answers;
    }

    /** Sends the words that the purpose needs, and records a failure of the connection. */
    void ask(Purpose purpose) {
        try {
            answers.summary = word("srvr");
            answers.zxid = answers.summary.zxid().orElse(-1);
            if (answers.serves && answers.refused.isEmpty() && answers.summary.mode().isEmpty()) {
                throw new IOException("it sent no status; if the port needs TLS, try --tls");
            }
            // A server without a quorum does not say which product it is.
            if (answers.isZabra() || !answers.serves) {
                askFacts();
            }
            if (answers.facts.isPresent()
                    && (purpose.isStatus() || purpose == Purpose.OPERATIONS)) {
                return;
            }
            answers.monitor = word("mntr");
            answers.configured = word("conf");
            String conf = answers.configured.text();
            int members = conf.indexOf("\nmembership:");
            if (members >= 0) {
                member(conf.substring(conf.indexOf('\n', members + 1) + 1));
            }
        } catch (IOException e) {
            answers.obstacle = obstacle(e);
            answers.connectError = e.getMessage() == null ? e.toString() : e.getMessage();
        }
    }

    private static Obstacle obstacle(IOException failure) {
        Throwable cause = failure.getCause();
        if (failure instanceof SocketTimeoutException) {
            return Obstacle.SILENCE;
        } else if (failure instanceof SSLHandshakeException
                && cause instanceof CertificateException) {
            return Obstacle.WRONG_CERTIFICATE;
        } else if (cause instanceof ConnectException) {
            return Obstacle.PORT_CLOSED;
        }
        // A failure before the connection has its reason as the cause.
        boolean connected =
                failure instanceof SSLException
                        || (cause == null && !(failure instanceof UnknownHostException));
        return connected ? Obstacle.HANGS_UP : Obstacle.UNREACHABLE;
    }

    /** Other products hang up. */
    private void askFacts() {
        try {
            String text = text(OwnWord.SAFE.text());
            answers.refusesFacts = new WordAnswer(text).isRefused();
            if (answers.refusesFacts) {
                answers.obstacle = Obstacle.NOT_ALLOWED;
                answers.toldId =
                        OptionalLong.of(
                                Operations.MYID
                                        .call()
                                        .read(JsonReader.read(text(OwnWord.MYID.text())))
                                        .id());
            } else {
                answers.take(
                        Operations.FACTS.call().read(JsonReader.read(text)),
                        System.currentTimeMillis());
            }
        } catch (IOException e) {
            if (!answers.refusesFacts
                    && (MemberStatus.hasFacts(MemberStatus.version(answers.summary.build()))
                            || e instanceof SocketTimeoutException)) {
                answers.noteLate();
            }
        }
    }

    private String text(String word) throws IOException {
        return FourLetterWord.ask(address, word, timeoutMillis, sockets);
    }

    WordAnswer word(String word) throws IOException {
        WordAnswer answer = new WordAnswer(text(word));
        if (answer.isRefused()) {
            answers.refused.add(word);
        } else if (answer.isNotServing()) {
            answers.serves = false;
        }
        return answer;
    }

    private void member(String text) {
        try {
            Membership found = Membership.parse(text);
            answers.membership = found.members().isEmpty() ? Optional.empty() : Optional.of(found);
        } catch (InvalidMembershipException e) {
            // Another version may use a syntax that we do not know.
        }
    }
}
