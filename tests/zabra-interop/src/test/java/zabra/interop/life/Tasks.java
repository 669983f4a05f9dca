package zabra.interop.life;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * What an operator plans, with the commands of the manual. Between the parts of a task, a server
 * that may stop is killed.
 */
final class Tasks {
    /**
     * The time of a planned action, in milliseconds since 1970, and the warnings of the status
     * right after it.
     */
    record Period(long from, long to, List<JsonNode> warnings) {}

    private final SecuredEnsemble machines;
    private final InstalledEnsemble ensemble;
    private final StatusAudit audit;
    private final Random random;
    private final List<Period> periods = new ArrayList<>();
    private final List<Integer> spare = new ArrayList<>(List.of(4, 5));
    private int names;

    Tasks(SecuredEnsemble machines, StatusAudit audit, Random random) {
        this.machines = machines;
        this.audit = audit;
        this.random = random;
        ensemble = machines.installed();
    }

    List<Step> all() {
        return List.of(
                new Step("reload a setting", () -> planned(this::reloadSetting)),
                new Step("change the access rules", () -> planned(this::changeRules)),
                new Step("move the leader", () -> planned(this::moveLeader)),
                new Step("restart all servers", () -> planned(this::restartAll)),
                new Step("renew the certificates", () -> planned(this::renew)),
                new Step("replace the authority", this::replaceAuthority),
                new Step("change the servers' password", this::changePassword),
                new Step(
                        "replace the leader's machine",
                        () -> planned(() -> replace(ensemble.leader()))),
                new Step("replace a lost machine", this::replaceLostMachine));
    }

    /** Returns and forgets the periods so far. */
    List<Period> takePeriods() {
        List<Period> taken = List.copyOf(periods);
        periods.clear();
        return taken;
    }

    private void planned(Step.Action action) throws Exception {
        long from = System.currentTimeMillis();
        action.run();
        periods.add(new Period(from, System.currentTimeMillis(), audit.warnings()));
    }

    private int anyMember() {
        return ensemble.members().get(random.nextInt(ensemble.members().size()));
    }

    private void interrupt() throws Exception {
        audit.killAServerThatMayStop();
        ensemble.awaitServers();
    }

    private void reloadSetting() throws Exception {
        machines.raiseConnectionLimit();
        assertThat(ensemble.type(anyMember(), "zabra reload zoo.cfg --all").lines())
                .filteredOn(line -> line.matches(" *applied +maxClientCnxns.*"))
                .hasSameSizeAs(ensemble.members());
    }

    private void changeRules() throws Exception {
        machines.applyRules("[reader]\nclient sasl:reader" + ++names + "\nsubtree /life read\n");
    }

    private void moveLeader() throws Exception {
        int follower = ensemble.membersWithLeaderLast().getFirst();
        ensemble.type(anyMember(), "zabra ensemble lead " + follower + " zoo.cfg");
        assertThat(ensemble.leader()).isEqualTo(follower);
    }

    private void restartAll() throws Exception {
        for (int id : ensemble.membersWithLeaderLast()) {
            ensemble.type(id, "zabra check zoo.cfg");
            ensemble.server(id).stop();
            ensemble.start(id);
            ensemble.type(id, "zabra check --wait=60 zoo.cfg");
        }
    }

    private void renew() throws Exception {
        machines.certificates("../certs --renew");
        giveServers();
        giveClients();
    }

    private void replaceAuthority() throws Exception {
        planned(() -> {
            machines.certificates("../certs --authority add");
            giveServers();
        });
        interrupt();
        planned(() -> {
            machines.certificates("../certs --authority switch");
            giveClients();
            giveServers();
        });
        interrupt();
        planned(() -> {
            machines.certificates("../certs --authority remove");
            giveServers();
            machines.giveCertificates(Site.CLIENTS);
        });
    }

    private void giveServers() throws Exception {
        Map<Integer, Long> before = new HashMap<>();
        for (int id : ensemble.members()) {
            before.put(id, renewals(id));
            machines.giveCertificates(id);
        }
        before.forEach((id, count) ->
                ensemble.await("server " + id + " uses its new files", () -> renewals(id) > count));
    }

    private long renewals(int id) throws IOException {
        return ensemble.server(id).lines().stream()
                .filter(line -> line.contains("New connections use the renewed certificate"))
                .count();
    }

    /** A short session of the canary may end between the two commands. */
    private void giveClients() throws Exception {
        machines.giveCertificates(Site.CLIENTS);
        ensemble.type(
                anyMember(),
                """
                sessions=$(zabra session list zoo.cfg | grep -o '^0x[0-9a-f]*')
                for each in $sessions; do zabra session disconnect $each zoo.cfg || true; done
                """);
    }

    private void changePassword() throws Exception {
        String user = "peer" + ++names;
        String login = "user_" + user + "=\"secret of " + user + "\"";
        planned(() -> editLogins("/^QuorumServer/s/;/ " + login + ";/"));
        interrupt();
        planned(() ->
                editLogins(
                        "/^QuorumLearner/s/username=[^;]*/username=\"%s\" password=\"secret of %s\"/"
                                .formatted(user, user)));
        interrupt();
        planned(() -> editLogins("/^QuorumServer/s/user_[^;]*/" + login + "/"));
    }

    private void editLogins(String script) throws Exception {
        for (int id : SecuredEnsemble.MACHINES) {
            ensemble.type(id, "sed -i '" + script + "' jaas.conf");
        }
        ensemble.type(anyMember(), "zabra reload zoo.cfg --all");
    }

    private void replaceLostMachine() throws Exception {
        int lost = ensemble.membersWithLeaderLast().getFirst();
        machines.kill(lost);
        ensemble.site().network().cutOff(List.of(lost));
        try {
            planned(() -> replace(lost));
        } finally {
            ensemble.site().network().heal();
        }
    }

    /** The old machine serves as a new one later. */
    private void replace(int old) throws Exception {
        int id = spare.removeFirst();
        machines.prepareSuccessor(old, id);
        ensemble.start(id);
        machines.startBackup(id);
        ensemble.type(
                ensemble.members().stream().filter(each -> each != old).findFirst().orElseThrow(),
                "zabra ensemble replace %d '%s' zoo.cfg --timeout 2m"
                        .formatted(old, ensemble.site().line(id)));
        ensemble.removeMember(old);
        ensemble.addMember(id);
        ensemble.server(old).stop();
        machines.kill(old);
        spare.add(old);
    }
}
