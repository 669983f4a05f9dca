package zabra.network.sasl;

import java.io.IOException;
import java.util.List;
import javax.security.sasl.SaslException;
import zabra.protocol.Printable;

/** Says in an operator's words why a login failed, where the JDK speaks of tokens and numbers. */
final class LoginProblem {
    private static final int CAUSES_MAX = 20;
    private static final int TEXT_MAX = 400;
    private static final String UNKNOWN_SERVICE = "Server not found in Kerberos database";

    /** Of the key with which a ticket or a reply was encrypted: whose it is depends. */
    private static final List<String> OTHER_KEY =
            List.of(
                    "Checksum failed",
                    "Integrity check on decrypted field failed",
                    "Pre-authentication information was invalid",
                    "Cannot find key of appropriate type to decrypt AP-REQ",
                    "Specified version of key is not available");

    private static final List<Meaning> MEANINGS =
            List.of(
                    new Meaning(
                            "Clock skew too great",
                            "the clocks of the two machines differ; synchronize them"),
                    new Meaning(
                            "No CallbackHandler available",
                            "there is no valid ticket or key; run kinit, or name a keytab"),
                    new Meaning("Ticket expired", "its ticket has expired; renew it"),
                    new Meaning(
                            "Client not found in Kerberos database",
                            "the KDC does not know this principal; add it there"),
                    new Meaning(
                            UNKNOWN_SERVICE,
                            "the KDC does not know the requested service; add it there, or use"
                                    + " another principal"),
                    new Meaning(
                            "Mismatched response", "wrong password; compare the two JAAS files"),
                    new Meaning(
                            "acquire password",
                            "this server does not have that user; add the user to its JAAS file, or"
                                    + " use another user"));

    private LoginProblem() {}

    /** What the JDK says, in part, and what an operator makes of it. */
    private record Meaning(String said, String text) {}

    /** Whether the KDC has said that it does not know the requested service. */
    static boolean isUnknownService(Throwable failure) {
        return explain(failure, "").contains(UNKNOWN_SERVICE);
    }

    /** Why this server or client could not log in. */
    static String ofOwnLogin(Throwable failure) {
        return of(
                failure,
                "the keytab does not have the key that the KDC has for this principal; export the"
                        + " keytab again");
    }

    /** Why another side could not log in here. */
    static String ofExchange(Throwable failure) {
        return of(
                failure,
                "its ticket is for another service, or for an older key than the one in the keytab;"
                        + " check which principal it asks for, and export the keytab again");
    }

    /** The JDK repeats names that strangers gave: no line of a log may be of their making. */
    private static String printable(String text) {
        String line = Printable.line(text);
        return line.length() > TEXT_MAX ? line.substring(0, TEXT_MAX) + "…" : line;
    }

    private static String of(Throwable failure, String otherKey) {
        return printable(explain(failure, otherKey));
    }

    private static String explain(Throwable failure, String otherKey) {
        String deepest = failure.toString();
        Throwable at = failure;
        // No chain of causes of the JDK's is nearly as long; one could be a circle.
        for (int i = 0; i < CAUSES_MAX && at != null; i++) {
            String said = at.getMessage();
            if (said != null) {
                deepest = said;
                if (OTHER_KEY.stream().anyMatch(said::contains)) {
                    return otherKey + " (" + said + ")";
                }
                for (Meaning meaning : MEANINGS) {
                    if (said.contains(meaning.said())) {
                        return meaning.text() + " (" + said + ")";
                    }
                }
            }
            if (at instanceof IOException && !(at instanceof SaslException)) {
                return "no KDC answers; check krb5.conf (" + at + ")";
            }
            at = at.getCause();
        }
        return deepest;
    }
}
