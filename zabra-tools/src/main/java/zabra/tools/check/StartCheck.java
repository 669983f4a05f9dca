package zabra.tools.check;

import java.io.IOException;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.network.sasl.QuorumLogins;
import zabra.network.sasl.SaslServers;
import zabra.network.tls.TlsException;
import zabra.server.config.AuthConfig;
import zabra.server.config.EnsembleConfig;
import zabra.server.config.ServerConfig;
import zabra.server.findings.Finding.Severity;
import zabra.server.findings.FindingKind;
import zabra.server.ports.ServerLogins;
import zabra.server.start.StartInputs;
import zabra.server.survey.ClientAddresses;
import zabra.storage.StorageException;

/** Runs the first steps of a server's start, and checks that clients can log in. */
final class StartCheck {
    private StartCheck() {}

    /** Returns the configuration with the stored members, or the given one after a failure. */
    static ServerConfig check(ServerConfig config, boolean running, CheckReport report) {
        try {
            config.dirs().verify();
            StartInputs inputs =
                    StartInputs.check(
                            config, text -> report.add(FindingKind.START_NOTE.found(text)));
            logins(config.auth(), inputs.logins(), running, report);
            return config.withEnsemble(
                    inputs.config()
                            .ensemble()
                            .map(stored ->
                                    withHosts(
                                            stored,
                                            config.ensemble().orElseThrow().membership(),
                                            report)));
        } catch (IOException | StorageException e) {
            // ConfigCheck has reported the stores.
            if (!(e.getCause() instanceof TlsException)) {
                report.add(
                        FindingKind.START_REFUSED.found(
                                "The server would not start: " + e.getMessage()));
            }
            return config;
        }
    }

    /** A server replaces wildcards by the hosts in its file. Reports those that remain. */
    private static EnsembleConfig withHosts(
            EnsembleConfig stored, Membership inFile, CheckReport report) {
        Membership all = stored.membership().withHostsOf(inFile, stored.sid());
        for (Member member : all.members().values()) {
            if (member.sid() != stored.sid() && ClientAddresses.lacksHost(member, all)) {
                report.add(
                        FindingKind.CONFIG_WILDCARD_HOST.found(
                                "The line server."
                                        + member.sid()
                                        + "="
                                        + member
                                        + " names no host, so this server cannot connect to that"
                                        + " one."));
            }
        }
        return stored.withMembership(all);
    }

    private static void logins(
            AuthConfig auth, ServerLogins logins, boolean running, CheckReport report) {
        if (!logins.isVerified()) {
            report.add(
                    FindingKind.LOGIN_KDC.found(
                            "No Kerberos KDC answers, so the server's key was not checked."));
        }
        logins.servers()
                .flatMap(QuorumLogins::ownLoginProblem)
                .ifPresent(problem -> report.add(FindingKind.LOGIN_QUORUM.found(problem)));
        if (logins.clients().filter(SaslServers::hasUsers).isPresent()) {
            return;
        }
        String nobody = "SASL is configured, but no client can log in by it.";
        if (auth.enforceEnabled() && auth.enforceSchemes().stream().allMatch("sasl"::equals)) {
            report.add(
                    FindingKind.LOGIN_IMPOSSIBLE.found(
                            nobody + " So the server refuses all clients."));
        } else if (auth.saslEnabled() && !running) {
            // No process shows whether the old server had another JAAS file.
            report.add(FindingKind.LOGIN_NO_USERS.found(nobody));
        } else if (auth.saslEnabled() || logins.clients().isPresent()) {
            report.add(FindingKind.LOGIN_NO_USERS.found(nobody).as(Severity.WARNING));
        }
    }
}
