package zabra.interop.baddays;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import zabra.interop.ensemble.Member;
import zabra.interop.ensemble.NamespaceNetwork;
import zabra.interop.ensemble.Namespaces;
import zabra.interop.ensemble.SlowLink;

/** Harms to the link between one server and the others. The links to clients stay healthy. */
final class LinkHarms {
    private static final Pattern LIMITED = Pattern.compile("qdisc tbf [^\n]*\n Sent [1-9]");

    private LinkHarms() {}

    static void limitBandwidth(Site site, Member victim) throws Exception {
        String port = NamespaceNetwork.port(victim.id());
        site.run(victim, "tc qdisc add dev quorum" + limit(5));
        atSwitch(site, "tc qdisc add dev " + port + limit(5));
        Time.pass(Harm.LONG);
        String counters =
                site.run(victim, "tc -s qdisc show dev quorum")
                        + atSwitch(site, "tc -s qdisc show dev " + port);
        Harm.verify(
                LIMITED.matcher(counters).results().count() == 2,
                "packets pass both limits: " + counters);
        site.run(victim, "tc qdisc delete dev quorum root");
        atSwitch(site, "tc qdisc delete dev " + port + " root");
    }

    /** Limits what the server receives, for as long as the site exists. */
    static void limitIncoming(Site site, Member victim, int mbits) throws IOException {
        atSwitch(site, "tc qdisc add dev " + NamespaceNetwork.port(victim.id()) + limit(mbits));
    }

    static void verifyIncoming(Site site, Member victim) throws IOException {
        String counters =
                atSwitch(site, "tc -s qdisc show dev " + NamespaceNetwork.port(victim.id()));
        Harm.verify(LIMITED.matcher(counters).find(), "packets pass the limit: " + counters);
    }

    private static String limit(int mbits) {
        return " root tbf rate " + mbits + "mbit burst 32kb latency 50ms";
    }

    private static String atSwitch(Site site, String line) throws IOException {
        List<String> command = new ArrayList<>(site.network().switchCommand());
        command.addAll(List.of(line.split(" ", -1)));
        return Namespaces.run(command);
    }

    static void cut(Site site, Member victim) throws Exception {
        site.network().cutOff(List.of(victim.id()));
        Time.pass(Harm.LONG);
        Harm.verify(
                site.run(victim, "ip link show quorum").contains("NO-CARRIER"),
                "the link has no carrier");
        site.network().heal();
    }

    /** All packets between the two servers are lost, and neither machine sees a broken cable. */
    static void dropPackets(Site site, Member one, Member other, Duration time)
            throws InterruptedException {
        site.network().cut(one.id(), other.id());
        Time.pass(time);
        site.network().heal();
    }

    /**
     * Routes what the server sends to the others through {@code bench/slow-network.c}.
     *
     * @param dropEvery every so many packets one is lost; 0 for none
     */
    static void divert(Site site, Member victim, Duration delay, int dropEvery) throws Exception {
        Path program = site.supplies().slowNetwork();
        try (SlowLink link = new SlowLink(site.network(), victim.id(), program, delay, dropEvery)) {
            long forwarded = link.forwarded();
            Time.pass(Harm.LONG);
            link.bypass();
            Time.pass(delay);
            Harm.verify(link.forwarded() > forwarded, "packets pass slow-network");
            Harm.verify(dropEvery == 0 || link.hasDropped(), "slow-network drops packets");
        }
    }
}
