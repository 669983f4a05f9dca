package zabra.interop.baddays;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import zabra.interop.ensemble.Member;
import zabra.interop.ensemble.NamespaceNetwork;
import zabra.interop.ensemble.Namespaces;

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
        String program = site.supplies().slowNetwork().toString();
        String micros = Long.toString(delay.toMillis() * 1000);
        Process device =
                new ProcessBuilder(
                                site.command(
                                        victim,
                                        program,
                                        "slow",
                                        micros,
                                        Integer.toString(dropEvery)))
                        .redirectErrorStream(true)
                        .start();
        try {
            String said = device.inputReader().readLine();
            Harm.verify("ready".equals(said), "slow-network is ready, but it says " + said);
            long forwarded = forwarded(site, victim);
            String settings =
                    "cd /proc/sys/net/ipv4 && echo 1 >ip_forward && echo 1 >conf/slow/accept_local"
                            + " && echo 0 >conf/all/rp_filter && echo 0 >conf/slow/rp_filter";
            Namespaces.run(site.command(victim, "sh", "-c", settings));
            site.run(victim, "ip link set slow up");
            site.run(
                    victim,
                    "ip route add 10.0.0.0/24 dev slow table 7 src "
                            + NamespaceNetwork.address(victim.id()));
            site.run(victim, "ip rule add iif lo lookup 7");
            Time.pass(Harm.LONG);
            site.run(victim, "ip rule delete iif lo lookup 7");
            Time.pass(delay);
            Harm.verify(forwarded(site, victim) > forwarded, "packets pass slow-network");
            Harm.verify(
                    dropEvery == 0 || packets(site, victim, "rx") < packets(site, victim, "tx"),
                    "slow-network drops packets");
        } finally {
            device.destroyForcibly().waitFor();
        }
    }

    private static long packets(Site site, Member victim, String direction) throws IOException {
        return Long.parseLong(
                site.run(victim, "cat /sys/class/net/slow/statistics/" + direction + "_packets")
                        .strip());
    }

    private static long forwarded(Site site, Member victim) throws IOException {
        List<List<String>> table =
                site.run(victim, "cat /proc/net/snmp")
                        .lines()
                        .map(line -> List.of(line.split(" ", -1)))
                        .toList();
        return Long.parseLong(table.get(1).get(table.get(0).indexOf("ForwDatagrams")));
    }
}
