package zabra.tools.check;

import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import zabra.network.tls.TlsContext;
import zabra.network.tls.TlsException;
import zabra.network.tls.TlsOptions;
import zabra.server.config.EnsembleConfig;
import zabra.server.config.ServerConfig;

/** Describes a configuration and its certificates. */
public final class ConfigSummary {
    private ConfigSummary() {}

    /** One sentence: which server it is, where clients connect, where its data is. */
    public static String sentence(ServerConfig config) {
        return "The configuration is good: "
                + config.ensemble().map(ConfigSummary::member).orElse("a standalone server")
                + (config.clientPort().isListening()
                        ? " on client port " + config.clientPort().port()
                        : " without a client port for plain text")
                + (config.tls().securePort().isListening()
                        ? ", on port " + config.tls().securePort().port() + " for TLS"
                        : "")
                + ", its data in "
                + config.dirs().data()
                + (config.dirs().log().equals(config.dirs().data())
                        ? ""
                        : ", its log in " + config.dirs().log())
                + ".";
    }

    private static String member(EnsembleConfig ensemble) {
        int voters = ensemble.membership().voters().size();
        int observers = ensemble.membership().members().size() - voters;
        return "server "
                + ensemble.sid()
                + (ensemble.observer() ? " (observer)" : "")
                + " of an ensemble with "
                + voters
                + (voters == 1 ? " voter" : " voters")
                + (observers == 0 ? "" : " and " + observers + " more")
                + ",";
    }

    /**
     * The certificates of all ports, each once.
     *
     * @throws TlsException where a store cannot be used
     */
    public static Set<X509Certificate> certificates(ServerConfig config) throws TlsException {
        Set<X509Certificate> certificates = new LinkedHashSet<>();
        for (TlsOptions port : config.tlsPorts()) {
            TlsContext context = TlsContext.read(port);
            context.tryHandshake();
            certificates.addAll(context.certificates());
        }
        return certificates;
    }

    /** The trusted authorities above the {@link #certificates}, each once. */
    static Set<X509Certificate> signers(ServerConfig config) throws TlsException {
        Set<X509Certificate> signers = new LinkedHashSet<>();
        for (TlsOptions port : config.tlsPorts()) {
            signers.addAll(TlsContext.read(port).signers());
        }
        return signers;
    }

    /**
     * The reasons why other servers would reject this server's certificate.
     *
     * @throws TlsException where a store cannot be used
     */
    public static List<String> faults(ServerConfig config) throws TlsException {
        List<String> faults = new ArrayList<>();
        if (config.ensemble().isPresent()) {
            EnsembleConfig member = config.ensemble().get();
            if (member.ports().tls().isPresent()) {
                faults.addAll(
                        TlsContext.read(member.ports().tls().get().options())
                                .faults(member.ownHosts()));
            }
        }
        return faults;
    }
}
