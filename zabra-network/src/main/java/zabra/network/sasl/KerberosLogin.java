package zabra.network.sasl;

import java.io.File;
import java.io.IOException;
import java.security.Principal;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.security.auth.Subject;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.kerberos.KerberosTicket;
import javax.security.auth.kerberos.KeyTab;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import javax.security.sasl.SaslException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import zabra.network.threads.Work;

/**
 * This server's own login in Kerberos. To accept logins, a server only needs the keys in its
 * keytab, which the JDK reads again when they change. To log in to other servers, it needs a
 * ticket, which is renewed here. Thread-safe.
 */
final class KerberosLogin {
    private static final Logger LOG = LoggerFactory.getLogger(KerberosLogin.class);

    private final JaasSection section;

    private final boolean verified;
    private final AtomicBoolean renewing = new AtomicBoolean();
    private volatile Subject subject;

    private KerberosLogin(JaasSection section, Subject subject, boolean verified) {
        this.verified = verified;
        this.section = section;
        this.subject = subject;
    }

    /**
     * Logs in; or later, where no key distribution centre answers: after a power cut it may be the
     * last to come back.
     *
     * @throws IOException where Kerberos refuses this server
     */
    static KerberosLogin of(JaasSection section) throws IOException {
        checkKeytab(section);
        try {
            return new KerberosLogin(section, logIn(section), true);
        } catch (LoginException e) {
            if (!(e.getCause() instanceof IOException)) {
                throw new KerberosRefusedException(refusal(section, e), e);
            }
            LOG.warn(
                    "No Kerberos KDC answers ({}), so the key of section {} in the JAAS file has"
                        + " not been checked. Clients that have a ticket for this server can log"
                        + " in. When this server needs a ticket itself, it will ask the KDC again",
                    e.getMessage(),
                    section.name());
            return new KerberosLogin(section, withoutTicket(section), false);
        }
    }

    /**
     * Logs a client in. A client can do nothing without a ticket, so it does not try again later.
     *
     * @throws IOException where it gets no ticket
     */
    static KerberosLogin ofClient(JaasSection section) throws IOException {
        checkKeytab(section);
        try {
            return new KerberosLogin(section, logIn(section), true);
        } catch (LoginException e) {
            throw new IOException(problem(section, e), e);
        }
    }

    private static Subject logIn(JaasSection section) throws LoginException {
        Subject subject = new Subject();
        new LoginContext(section.name(), subject, null, section.file()).login();
        return subject;
    }

    private static Subject withoutTicket(JaasSection section) throws IOException {
        try {
            return logIn(section.with("isInitiator", "false"));
        } catch (LoginException e) {
            throw new KerberosRefusedException(refusal(section, e), e);
        }
    }

    /** The JDK says of a keytab without the key that it cannot ask anybody for a password. */
    private static void checkKeytab(JaasSection section) throws IOException {
        String file = section.option("keyTab").replaceFirst("^(FILE|file):", "");
        String name = section.option("principal");
        if (file.isEmpty() || name.isEmpty() || name.equals("*")) {
            return;
        }
        if (!new File(file).canRead()) {
            throw new IOException(place(section) + "the keytab " + file + " cannot be read");
        }
        try {
            KerberosPrincipal principal = new KerberosPrincipal(name);
            if (KeyTab.getInstance(principal, new File(file)).getKeys(principal).length == 0) {
                throw new IOException(
                        place(section)
                                + "the keytab "
                                + file
                                + " has no key for "
                                + principal
                                + "; export the key, or use another principal");
            }
        } catch (IllegalArgumentException e) {
            throw new IOException(
                    place(section) + name + " is not a principal: " + e.getMessage(), e);
        }
    }

    private static String refusal(JaasSection section, LoginException refused) {
        return "Kerberos refuses this server; " + problem(section, refused);
    }

    private static String problem(JaasSection section, LoginException refused) {
        String principal = section.option("principal");
        return place(section)
                + (principal.isEmpty() ? "" : principal + ": ")
                + LoginProblem.ofOwnLogin(refused);
    }

    private static String place(JaasSection section) {
        return "section " + section.name() + " of the JAAS file: ";
    }

    /** False if no KDC answered at the first login. */
    boolean isVerified() {
        return verified;
    }

    /** The principal of this server. */
    PrincipalName principal() throws SaslException {
        Principal own = subject.getPrincipals().stream().findFirst().orElse(null);
        if (own == null) {
            throw new SaslException("this server's Kerberos login has no principal");
        }
        return PrincipalName.parse(own.getName());
    }

    /**
     * Sees to it that there is a valid ticket. Waits for the KDC only if there is none: while the
     * KDC is down, the tickets that this server has still work.
     */
    void renew() throws SaslException {
        KerberosTicket ticket = ticket();
        if (ticket == null || !ticket.isCurrent()) {
            replaceExpired();
        } else if (Instant.now().isAfter(renewal(ticket)) && renewing.compareAndSet(false, true)) {
            Work.BACKGROUND.execute(() -> renewEarly(ticket));
        }
    }

    private synchronized void replaceExpired() throws SaslException {
        KerberosTicket ticket = ticket();
        if (ticket == null || !ticket.isCurrent()) {
            try {
                subject = logIn(section);
            } catch (LoginException e) {
                throw new SaslException("no Kerberos ticket; " + problem(section, e), e);
            }
        }
    }

    private void renewEarly(KerberosTicket ticket) {
        try {
            subject = logIn(section);
        } catch (LoginException e) {
            LOG.warn(
                    "Cannot renew the Kerberos ticket, which is valid until {}",
                    ticket.getEndTime(),
                    e);
        } finally {
            renewing.set(false);
        }
    }

    private KerberosTicket ticket() {
        return subject.getPrivateCredentials(KerberosTicket.class).stream()
                .filter(each -> each.getServer().getName().startsWith("krbtgt/"))
                .findFirst()
                .orElse(null);
    }

    /** In the last fifth of its life a new one is asked for. */
    private static Instant renewal(KerberosTicket ticket) {
        Instant end = ticket.getEndTime().toInstant();
        return end.minus(Duration.between(ticket.getAuthTime().toInstant(), end).dividedBy(5));
    }

    /** What a mechanism does with this server's credentials. */
    interface Step<T> {
        T run() throws SaslException;
    }

    <T> T as(Step<T> step) throws SaslException {
        try {
            return Subject.callAs(subject, step::run);
        } catch (CompletionException e) {
            if (e.getCause() instanceof SaslException cause) {
                throw cause;
            }
            throw e;
        }
    }
}
