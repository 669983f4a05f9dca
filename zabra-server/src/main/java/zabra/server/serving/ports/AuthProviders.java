package zabra.server.serving.ports;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import zabra.peer.exchange.TreeLock;
import zabra.server.config.AuthConfig;
import zabra.tree.DataTree;
import zabra.tree.ZnodeView;
import zabra.tree.acl.Acls;
import zabra.tree.acl.AuthProvider;
import zabra.tree.acl.DigestAuthProvider;
import zabra.tree.acl.EnsembleAuthProvider;
import zabra.tree.acl.IpAuthProvider;
import zabra.tree.acl.KeyAuthProvider;
import zabra.tree.acl.SanAuthProvider;
import zabra.tree.acl.SaslAuthProvider;
import zabra.tree.acl.X509AuthProvider;

/** Creates the authentication providers that the configuration asks for. */
public final class AuthProviders {
    private AuthProviders() {}

    /**
     * @param x509 included if the configuration enables it
     * @param ensembles receives each result of the scheme "ensemble"
     */
    public static Acls acls(
            AuthConfig config,
            X509AuthProvider x509,
            DataTree tree,
            TreeLock treeLock,
            Consumer<EnsembleAuthProvider.Meant> ensembles) {
        List<AuthProvider> providers = new ArrayList<>();
        providers.add(new IpAuthProvider());
        if (config.digestEnabled()) {
            providers.add(
                    new DigestAuthProvider(
                            config.digestAlgorithm(),
                            config.superDigest().isEmpty() ? null : config.superDigest()));
        }
        if (config.ensembleEnabled()) {
            providers.add(new EnsembleAuthProvider(config.ensembleNames(), ensembles));
        }
        if (config.keyEnabled()) {
            providers.add(new KeyAuthProvider(path -> treeLock.read(() -> data(tree, path))));
        }
        if (config.x509Enabled()) {
            providers.add(x509);
            providers.add(new SanAuthProvider());
        }
        if (config.saslEnabled()) {
            providers.add(new SaslAuthProvider(config.anySaslUser()));
        }
        return new Acls(providers, config.skipAcl());
    }

    private static byte[] data(DataTree tree, String path) {
        ZnodeView view = new ZnodeView();
        if (!tree.find(path, view) || view.dataLength() < 0) {
            return null;
        }
        int start = view.dataOffset();
        return Arrays.copyOfRange(view.dataArray(), start, start + view.dataLength());
    }
}
