package example;

import java.io.File;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import zabra.client.Login;
import zabra.client.ZabraClient;

/** Connects with TLS and a SASL login. */
public final class SecureConnection {
    private SecureConnection() {}

    /** Both stores are PKCS12 or JKS files with this password. */
    public static ZabraClient connect(
            String servers, File keyStore, File trustStore, char[] password, Login login)
            throws IOException, GeneralSecurityException {
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(KeyStore.getInstance(keyStore, password), password);
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(KeyStore.getInstance(trustStore, password));
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return ZabraClient.to(servers).tls(tls).login(login).connect();
    }
}
