package zabra.tools.ensemble;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import zabra.admin.findings.FindingKind;
import zabra.admin.survey.ClientAddresses;
import zabra.admin.survey.EnsembleStatus;
import zabra.admin.survey.MemberStatus;
import zabra.admin.verdict.Assessment;
import zabra.consensus.quorum.Member;
import zabra.consensus.quorum.Membership;
import zabra.protocol.quorum.PeerAddress;

/** The explanations and warnings that {@code zabra ensemble} prints. */
final class EnsembleMessages {
    private static final String UNSEEN_LEADER =
            "A server leads, but it does not answer at the address above. Name all servers where"
                    + " clients reach them: --server zk1:2181,zk2:2182,zk3:2183.";

    private static final String UNKNOWN_ADDRESS =
            "The client address of a server is unknown, so that server was not asked. Name all"
                    + " servers: --server zk1:2181,zk2:2181,zk3:2181.";

    private static final String NO_ANSWER =
            "The state is unknown: no server answers this command at the address above. If the"
                    + " servers use TLS, give a server's zoo.cfg instead of its data directory."
                    + " Otherwise name all servers with --server.";

    /** The findings that say whether writes are possible now, or after the next failure. */
    private static final FindingKind[] ALARMS = {
        FindingKind.ENSEMBLE_NO_QUORUM,
        FindingKind.ENSEMBLE_STALLED,
        FindingKind.ENSEMBLE_QUORUM_UNKNOWN,
        FindingKind.ENSEMBLE_AT_RISK,
        FindingKind.ENSEMBLE_FAILOVER,
        FindingKind.ENSEMBLE_FRAGILE
    };

    private EnsembleMessages() {}

    /** {@code 1, 2 and 3}. */
    static String list(List<Long> sids) {

        int end = sids.size() - 1;
        if (end < 1) {
            return sids.isEmpty() ? "none" : sids.getFirst().toString();
        }
        return sids.subList(0, end).stream().map(String::valueOf).collect(Collectors.joining(", "))
                + " and "
                + sids.get(end);
    }

    /** Says whether the ensemble survives one more failure. */
    static String outlook(EnsembleStatus status, Assessment verdict) {
        return unseen(status)
                .or(() ->
                        verdict.first(ALARMS)
                                .map(line -> (line.text() + " " + line.remedy()).strip()))
                .orElseGet(() ->
                        verdict.mayFail().isEmpty()
                                ? "It is unknown whether the others go on if a server fails. See"
                                        + " zabra status."
                                : "Any server may fail: the others go on."
                                        + (verdict.servers().stream()
                                                        .allMatch(one -> one.stop().isYes())
                                                ? ""
                                                : " But not every server may stop: see zabra"
                                                        + " status."));
    }

    /** Empty if the command has seen all that the members' addresses show. */
    private static Optional<String> unseen(EnsembleStatus status) {
        if (status.hasUnknownAddress()) {
            return Optional.of(UNKNOWN_ADDRESS);
        }
        return status.hasUnseenLeader()
                ? Optional.of(UNSEEN_LEADER)
                : Optional.of(NO_ANSWER).filter(_ -> status.isSilent());
    }

    /** Warns if a change lowers fault tolerance, or leaves an even number of voters. */
    static List<String> warnings(Membership present, Membership next) {
        List<String> warnings = new ArrayList<>();
        int before = present.voters().size();
        int after = next.voters().size();
        if (before == after) {
            return warnings;
        }
        if (after == 1) {
            warnings.add("The servers only keep a single voter with standaloneEnabled=false.");
        }
        if (failures(after) < failures(before)) {
            warnings.add(
                    "The ensemble now survives "
                            + losses(failures(before))
                            + ". With "
                            + count(after)
                            + " it survives "
                            + losses(failures(after))
                            + ".");
        } else if (after % 2 == 0) {
            String outcome = count(after) + " survive " + losses(failures(after));
            String larger = (after + 1) + " survive " + losses(failures(after + 1));
            warnings.add(outcome + ", the same as " + (after - 1) + ". " + larger + ".");
        }
        return warnings;
    }

    private static int failures(int voters) {
        return (voters - 1) / 2;
    }

    private static String count(int voters) {
        return voters + (voters == 1 ? " voter" : " voters");
    }

    private static String losses(int count) {
        return switch (count) {
            case 0 -> "no failure";
            case 1 -> "one failure";
            default -> count + " failures";
        };
    }

    /** The instructions for starting a new server. */
    static List<String> start(MembershipChange change, Member newcomer, EnsembleStatus status) {
        List<String> lines = new ArrayList<>();
        lines.add(
                "Start server "
                        + newcomer.sid()
                        + " with a copy of another server's zoo.cfg. In the copy, replace the"
                        + " server lines or the dynamicConfigFile line with these lines:");
        lines.add("  reconfigEnabled=true");
        for (Member member : change.present().members().values()) {
            lines.add("  server." + member.sid() + "=" + withHost(member, status));
        }
        lines.add("  server." + newcomer.sid() + "=" + newcomer);
        lines.add(
                "Before the start, write "
                        + newcomer.sid()
                        + " into the file myid of its empty dataDir. If the other servers have a"
                        + " java.env or a JAAS file, copy these, too. If they have a certificate or"
                        + " a member.zone, give the new server its own.");
        return lines;
    }

    /** Replaces a wildcard by the host at which the member has answered, or by a placeholder. */
    private static Member withHost(Member member, EnsembleStatus status) {
        if (!ClientAddresses.lacksHost(member, status.membership())) {
            return member;
        }
        return member.withRealHost(
                status.server(member.sid())
                        .filter(server -> server.mode() != MemberStatus.Mode.UNKNOWN)
                        .filter(server -> server.address().matches("\\S+:\\d+"))
                        .map(server -> PeerAddress.parse(server.address()))
                        .filter(at -> !at.isWildcard() && !at.isLoopback())
                        .map(PeerAddress::host)
                        .orElse("HOST-OF-SERVER-" + member.sid()));
    }

    /** Why no quorum would be left. */
    static String noQuorum(EnsembleStatus status, MembershipChange change) {
        List<Long> away = status.missing().stream().filter(change.next()::isVoter).toList();
        return unseen(status)
                .orElse(
                        "This would leave no working quorum: of the "
                                + count(change.next().voters().size())
                                + " afterwards, too few follow the leader."
                                + (away.isEmpty()
                                        ? ""
                                        : " Bring back "
                                                + (away.size() == 1 ? "server " : "servers ")
                                                + list(away)
                                                + " first"));
    }

    /** Why the servers refused, and what to do. */
    static String refusal(RefusedException refusal, MembershipChange change) {
        return switch (refusal.code()) {
            case RECONFIGDISABLED ->
                    "The servers do not let their members be changed. Write reconfigEnabled=true"
                            + " into zoo.cfg of every server, and restart one after the other, the"
                            + " leader last";
            case NOAUTH ->
                    "You may not change the members. That takes the super user, or write permission"
                        + " on /zookeeper/config. Say who you are: --auth digest:super:PASSWORD, or"
                        + " --auth-file FILE with such a line. Or give a server's zoo.cfg, as its"
                        + " user on its machine";
            case RECONFIGINPROGRESS ->
                    "Another change of the members is under way. Wait until zabra ensemble shows"
                            + " it, and try again";
            case BADVERSION ->
                    "Somebody else has just changed the members. Look at them with zabra ensemble,"
                            + " and try again";
            case NEWCONFIGNOQUORUM ->
                    "The leader says that too few of the voters afterwards follow it and have its"
                            + " data. Start those that zabra ensemble shows as away, and try again";
            case BADARGUMENTS ->
                    change.next().voters().size() < 2
                            ? "The servers keep at least two voters. Add another one first. Only"
                                    + " with standaloneEnabled=false may one be left"
                            : "The servers refuse these members; the leader's log says why. Often"
                                    + " two servers have the same address and port";
            case UNIMPLEMENTED ->
                    "This server stands alone, and has no members to change. With"
                            + " standaloneEnabled=false and a server line it is an ensemble of one";
            default -> refusal.getMessage();
        };
    }
}
