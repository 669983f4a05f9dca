package zabra.tools.check;

import java.util.function.Consumer;
import zabra.admin.findings.Finding.Severity;
import zabra.admin.findings.FindingKind;
import zabra.admin.survey.ClientAddresses;
import zabra.admin.verdict.Findings;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.network.sasl.QuorumLogins;
import zabra.network.sasl.SaslServers;
import zabra.network.tls.TlsException;
import zabra.server.config.AuthConfig;
import zabra.server.config.EnsembleConfig;
import zabra.server.config.ServerConfig;
import zabra.server.serving.ports.ServerLogins;
import zabra.server.serving.start.StartTrial;
import zabra.server.serving.start.StartTrial.Step;

/** Reports the {@link StartTrial}, and checks that clients can log in. */
final class StartCheck {
    private StartCheck() {}

    /** What the server of the checked file does now. */
    enum Server {
        STOPPED,
        /** The check waits for the server, which may be opening its ports. */
        STARTING,
        RUNNING
    }

    /** Returns the configuration with the stored members, if they can be read. */
    static ServerConfig check(
            ServerConfig config, Server server, boolean offline, CheckReport report) {
        Consumer<String> notes = text -> report.add(FindingKind.START_NOTE.found(text));
        // DirectoryCheck reads all data, and the command has checked the log.
        StartTrial trial = new StartTrial(config, notes).without(Step.DATA, Step.LOG);
        if (offline) {
            trial.without(Step.VOTERS);
        }
        if (server == Server.RUNNING) {
            trial.replace(Step.LOOPBACK, next -> StartTrial.checkMoveToLoopback(next, notes));
        }
        boolean refused = false;
        for (StartTrial.Problem problem : trial.run()) {
            String text = problem.cause().getMessage();
            if (problem.step() == Step.PORTS) {
                report.add(FindingKind.PORT_TWICE.found(text + "."));
            } else if (problem.step() == Step.ADDRESSES) {
                report.add(FindingKind.PORT_ADDRESS.found(text + "."));
            } else if (problem.step() == Step.LOOPBACK) {
                report.blockerUnlessAccepted(
                        Findings.restartFails(text, FindingKind.RESTART_FAILS.advice()));
            } else if (!refused) {
                refused = true;
                // ConfigCheck has reported the stores.
                if (!(problem.cause().getCause() instanceof TlsException)) {
                    report.add(
                            FindingKind.START_REFUSED.found("The server would not start: " + text));
                }
            }
        }
        if (refused) {
            return config;
        }
        logins(config.auth(), trial.logins().orElseThrow(), server != Server.STOPPED, report);
        return config.withEnsemble(
                trial.config()
                        .ensemble()
                        .map(stored ->
                                withHosts(
                                        stored,
                                        config.ensemble().orElseThrow().membership(),
                                        report)));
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
        if (logins.admitsNobody(auth)) {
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
