package zabra.client;

import java.security.PrivilegedExceptionAction;
import java.util.Map;
import java.util.concurrent.Callable;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.RealmCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.ietf.jgss.GSSCredential;
import org.ietf.jgss.GSSManager;
import org.ietf.jgss.Oid;

/** Creates the JDK's SASL clients with the names that ZooKeeper's protocol uses. */
final class SaslClients {
    private static final String KERBEROS_OID = "1.2.840.113554.1.2.2";

    private SaslClients() {}

    static SaslClient digest(String user, String password) throws SaslException {
        return Sasl.createSaslClient(
                new String[] {"DIGEST-MD5"},
                user,
                "zookeeper",
                "zk-sasl-md5",
                Map.of(),
                callbacks -> {
                    for (Callback callback : callbacks) {
                        if (callback instanceof NameCallback name) {
                            name.setName(user);
                        } else if (callback instanceof PasswordCallback secret) {
                            secret.setPassword(password.toCharArray());
                        } else if (callback instanceof RealmCallback realm) {
                            realm.setText(realm.getDefaultText());
                        }
                    }
                });
    }

    @SuppressWarnings("removal") // Java 17 has no Subject.callAs.
    static SaslClient kerberos(Callable<Subject> subject, String service, String host)
            throws SaslException {
        PrivilegedExceptionAction<GSSCredential> ticket =
                () ->
                        GSSManager.getInstance()
                                .createCredential(
                                        null,
                                        GSSCredential.DEFAULT_LIFETIME,
                                        new Oid(KERBEROS_OID),
                                        GSSCredential.INITIATE_ONLY);
        GSSCredential credential;
        try {
            credential = Subject.doAs(subject.call(), ticket);
        } catch (Exception e) {
            throw new SaslException("cannot get a Kerberos ticket: " + e, e);
        }
        return Sasl.createSaslClient(
                new String[] {"GSSAPI"},
                null,
                service,
                host,
                Map.of(Sasl.CREDENTIALS, credential),
                null);
    }
}
