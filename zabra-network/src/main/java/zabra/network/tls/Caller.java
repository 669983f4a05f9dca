package zabra.network.tls;

/** The kind of program that connects by TLS, for the advice in the log. */
public enum Caller {
    CLIENT(
            "client",
            "switch on TLS in that client (zookeeper.client.secure=true), or connect it to a port"
                    + " for plain text",
            ", or set ssl.clientAuth=want",
            "ssl.clientHostnameVerification",
            "; if they are all legitimate, raise netty.server.outstandingHandshake.limit"),
    SERVER(
            "server",
            "set sslQuorum=true on that server, or portUnification=true on this one until every"
                    + " server has it. zabra check also causes this line if its zoo.cfg lacks"
                    + " sslQuorum=true",
            "",
            "ssl.quorum.hostnameVerification",
            ""),
    /** Of health pages and metrics. */
    READER("client", "use https:// in its URL", "", "", "");

    private final String noun;
    private final String insteadOfPlainText;
    private final String withoutCertificate;
    private final String nameKey;
    private final String againstTooMany;

    Caller(
            String noun,
            String insteadOfPlainText,
            String withoutCertificate,
            String nameKey,
            String againstTooMany) {
        this.noun = noun;
        this.insteadOfPlainText = insteadOfPlainText;
        this.withoutCertificate = withoutCertificate;
        this.nameKey = nameKey;
        this.againstTooMany = againstTooMany;
    }

    @Override
    public String toString() {
        return noun;
    }

    /** What to do about one that speaks plain text. */
    String insteadOfPlainText() {
        return insteadOfPlainText;
    }

    /** How to let in who has no certificate, after a comma; empty where nobody should. */
    String withoutCertificate() {
        return withoutCertificate;
    }

    /** The key that switches off the check of names. */
    String nameKey() {
        return nameKey;
    }

    /** What to do if many connect at once, after a semicolon; empty for nothing. */
    String againstTooMany() {
        return againstTooMany;
    }
}
