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
    private static final String LIMIT = " root tbf rate 5mbit burst 32kb latency 50ms";
    private static final Pattern LIMITED = Pattern.compile("qdisc tbf [^\n]*\n Sent [1-9]");

    private LinkHarms() {}

    static void limitBandwidth(Site site, Member victim) throws Exception {
        String port = NamespaceNetwork.port(victim.id());
        site.run(victim, "tc qdisc add dev quorum" + LIMIT);
        atSwitch(site, "tc qdisc add dev " + port + LIMIT);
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
