package zabra.protocol;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * Decides whether a certificate is for a host name. Servers use this rule for each other. Clients
 * use it for the names that the JDK cannot check. This class is internal. Thread-safe.
 */
public final class CertificateHosts {
    // The kinds of alternative names, as RFC 5280 numbers them.
    private static final int HOST = 2;
    private static final int ADDRESS = 7;

    private CertificateHosts() {}

    /** The hosts and addresses in the alternative names. Without any, the common name counts. */
    public static List<String> of(X509Certificate certificate) {
        List<String> names = alternatives(certificate, HOST);
        names.addAll(alternatives(certificate, ADDRESS));
        return names.isEmpty() ? commonName(certificate) : names;
    }

    /** Whether the certificate is for this host name. The host may end with a dot. */
    public static boolean has(X509Certificate certificate, String host) {
        return of(certificate).stream()
                .anyMatch(given -> covers(given, host) || covers(given, withoutLastDot(host)));
    }

    /** Removes the dot that ends an absolute name of DNS. */
    public static String withoutLastDot(String host) {
        return host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
    }

    /**
     * Whether a client must call {@link #verify} in place of the JDK's check. The JDK refuses each
     * name with an underscore, whatever the certificate says.
     */
    public static boolean needsOwnCheck(String host) {
        return host.contains("_") && !host.contains(":");
    }

    /** Whether the server of a finished handshake has a certificate for this host name. */
    public static boolean matches(String host, SSLSession session) {
        try {
            return needsOwnCheck(host)
                    && session.getPeerCertificates()[0] instanceof X509Certificate certificate
                    && has(certificate, host);
        } catch (SSLPeerUnverifiedException e) {
            return false;
        }
    }

    /** Fails unless the certificate {@link #matches} the host to which the client has connected. */
    public static void verify(SSLSession session) throws SSLPeerUnverifiedException {
        if (!matches(session.getPeerHost(), session)) {
            throw new SSLPeerUnverifiedException(
                    "No name matching " + session.getPeerHost() + " found");
        }
    }

    /** A star stands for some of the first part of a host's name, and for no more. */
    private static boolean covers(String pattern, String host) {
        String wanted = host.toLowerCase(Locale.ROOT);
        String given = pattern.toLowerCase(Locale.ROOT);
        int star = given.indexOf('*');
        int dot = given.indexOf('.');
        if (star < 0 || star > dot) {
            return given.equals(wanted);
        }
        int end = wanted.indexOf('.');
        return end >= dot - 1
                && wanted.startsWith(given.substring(0, star))
                && wanted.substring(0, end).endsWith(given.substring(star + 1, dot))
                && wanted.substring(end).equals(given.substring(dot));
    }

    /** Takes the subject's last common name, because that one is the most particular. */
    private static List<String> commonName(X509Certificate certificate) {
        try {
            String subject = certificate.getSubjectX500Principal().getName();
            List<Rdn> parts = new ArrayList<>(new LdapName(subject).getRdns());
            Collections.reverse(parts);
            return parts.stream()
                    .filter(part -> part.getType().equalsIgnoreCase("CN"))
                    .map(part -> part.getValue().toString())
                    .limit(1)
                    .toList();
        } catch (InvalidNameException e) {
            // An unreadable subject names no host.
            return List.of();
        }
    }

    private static List<String> alternatives(X509Certificate certificate, int kind) {
        List<String> texts = new ArrayList<>();
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            if (names != null) {
                for (List<?> name : names) {
                    if (name.get(0).equals(kind)) {
                        texts.add((String) name.get(1));
                    }
                }
            }
        } catch (CertificateParsingException e) {
            // An unreadable extension names no host.
        }
        return texts;
    }
}
