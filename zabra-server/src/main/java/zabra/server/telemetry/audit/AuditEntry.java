package zabra.server.telemetry.audit;

import java.util.List;
import java.util.Set;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.protocol.Printable;
import zabra.tree.prepare.AskedChange;

/**
 * One line of the audit log. What is not known is left out.
 *
 * @param sessionId 0 for none
 * @param user the user; null to derive it from {@code identities}
 * @param identities of the client's connection
 * @param remoteAddress as Java prints it; null for the server itself
 * @param change what was asked for
 * @param result {@code success}, {@code failure} or {@code invoked}
 */
record AuditEntry(
        long sessionId,
        String user,
        List<Id> identities,
        String remoteAddress,
        AskedChange change,
        String result) {
    private static final String IP = "ip";
    private static final String DIGEST = "digest";
    private static final String X509 = "x509";
    private static final Set<String> WITHOUT_SECRETS = Set.of(IP, X509, "sasl", "san");
    private static final String PERMISSIONS = "cdrwa";
    private static final int[] BITS = {Acl.CREATE, Acl.DELETE, Acl.READ, Acl.WRITE, Acl.ADMIN};

    boolean isFailure() {
        return result.equals("failure");
    }

    String line() {
        StringBuilder out = new StringBuilder(200);
        if (sessionId != 0) {
            fieldTo(out, "session", "0x" + Long.toHexString(sessionId));
        }
        fieldTo(out, "user", user == null ? users() : user);
        fieldTo(out, IP, remoteAddress == null ? "" : host(remoteAddress));
        fieldTo(out, "operation", change.operation());
        fieldTo(out, "znode", change.path() == null ? "" : change.path());
        fieldTo(out, "znode_type", change.mode());
        fieldTo(out, "acl", acl());
        fieldTo(out, "result", result);
        return out.toString();
    }

    private static void fieldTo(StringBuilder out, String name, String value) {
        if (value.isEmpty()) {
            return;
        }
        if (!out.isEmpty()) {
            out.append('\t');
        }
        out.append(name).append('=').append(Printable.line(value));
    }

    /** Lists the IP address last. */
    private String users() {
        StringBuilder names = new StringBuilder();
        for (boolean address : new boolean[] {false, true}) {
            for (Id id : identities) {
                String name = name(id);
                if (id.scheme().equals(IP) == address && !name.isEmpty()) {
                    names.append(names.isEmpty() ? "" : ",").append(listed(id, name));
                }
            }
        }
        return names.toString();
    }

    static String name(Id id) {
        int colon = id.id().indexOf(':');
        return id.scheme().equals(DIGEST) && colon >= 0 ? id.id().substring(0, colon) : id.id();
    }

    /** The host in an address like {@code /10.0.0.7:40112}. */
    static String host(String address) {
        int end = address.lastIndexOf(':');
        String host = address.substring(address.indexOf('/') + 1, end < 0 ? address.length() : end);
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }

    private String acl() {
        StringBuilder out = new StringBuilder();
        for (Acl entry : change.acl()) {
            out.append(out.isEmpty() ? "" : ",");
            out.append(listed(entry.id(), entry.id().scheme() + ":" + masked(entry.id())))
                    .append(':');
            for (int i = 0; i < BITS.length; i++) {
                if ((entry.perms() & BITS[i]) != 0) {
                    out.append(PERMISSIONS.charAt(i));
                }
            }
        }
        return out.toString();
    }

    /**
     * A digest id has a hash after its colon. With other schemes, people often put a password
     * there.
     */
    private static String masked(Id id) {
        String text = String.valueOf(id.id());
        int colon = text.indexOf(':');
        return colon < 0 || WITHOUT_SECRETS.contains(String.valueOf(id.scheme()))
                ? text
                : text.substring(0, colon) + ":x";
    }

    /**
     * Escapes commas, which separate a list. An ordinary subject of a certificate keeps its own.
     */
    private static String listed(Id id, String text) {
        boolean subject = X509.equals(id.scheme()) && !String.valueOf(id.id()).contains(":");
        return subject || text.indexOf(',') < 0 ? text : text.replace(",", Printable.escaped(','));
    }
}
