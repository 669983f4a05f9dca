package zabra.network.tls;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;

/**
 * The hosts and addresses that a certificate says it is for: its alternative names or, in old
 * certificates that have none, the common name of its subject.
 */
final class CertificateNames {
    // The kinds of alternative names, as RFC 5280 numbers them.
    private static final int HOST = 2;
    private static final int ADDRESS = 7;

    private CertificateNames() {}

    /** All of them, as text. */
    static List<String> of(X509Certificate certificate) {
        List<String> names = new ArrayList<>(alternatives(certificate, HOST));
        names.addAll(alternatives(certificate, ADDRESS));
        return names.isEmpty() ? commonName(certificate) : names;
    }

    /** Whether one of them is meant by {@code name}, an address or a host. */
    static boolean has(X509Certificate certificate, String name) {
        byte[] address = address(name);
        return of(certificate).stream()
                .anyMatch(given ->
                        address == null
                                ? covers(given, name)
                                : Arrays.equals(address, address(given)));
    }

    /** Whether it is for this host, or for one of the host's addresses. May wait for DNS. */
    static boolean hasHostOrAddress(X509Certificate certificate, String host) {
        try {
            return has(certificate, host)
                    || Arrays.stream(InetAddress.getAllByName(host))
                            .anyMatch(each -> has(certificate, each.getHostAddress()));
        } catch (UnknownHostException e) {
            return false;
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

    /** The last of them that the subject has is the most particular. */
    private static List<String> commonName(X509Certificate certificate) {
        try {
            return new LdapName(certificate.getSubjectX500Principal().getName())
                    .getRdns().reversed().stream()
                            .filter(part -> part.getType().equalsIgnoreCase("CN"))
                            .map(part -> part.getValue().toString())
                            .limit(1)
                            .toList();
        } catch (InvalidNameException e) {
            // One that cannot be read names nobody.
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
            // One that cannot be read names nobody.
        }
        return texts;
    }

    /** Null for a host. */
    private static byte[] address(String text) {
        if (!text.matches("[0-9.]+|[0-9a-fA-F:.]*:[0-9a-fA-F:.]*(%.*)?")) {
            return null;
        }
        try {
            return InetAddress.getByName(text).getAddress();
        } catch (UnknownHostException e) {
            return null;
        }
    }
}
