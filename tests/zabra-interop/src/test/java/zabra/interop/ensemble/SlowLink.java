package zabra.interop.ensemble;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Routes the packets that one machine sends to the others through {@code bench/slow-network.c}.
 * Unlike netem, that program needs no module of the kernel.
 */
public final class SlowLink implements AutoCloseable {
    private final NamespaceNetwork network;
    private final int machine;
    private final Process device;

    /**
     * @param program the compiled program
     * @param dropEvery every so many packets one is lost; 0 for none
     */
    public SlowLink(
            NamespaceNetwork network, int machine, Path program, Duration delay, int dropEvery)
            throws IOException {
        this.network = network;
        this.machine = machine;
        String micros = Long.toString(delay.toMillis() * 1000);
        device =
                new ProcessBuilder(
                                command(
                                        program.toString(),
                                        "slow",
                                        micros,
                                        Integer.toString(dropEvery)))
                        .redirectErrorStream(true)
                        .start();
        try {
            String said = device.inputReader().readLine();
            if (!"ready".equals(said)) {
                throw new IOException("slow-network is not ready: " + said);
            }
            run(
                    """
                    cd /proc/sys/net/ipv4
                    echo 1 >ip_forward; echo 1 >conf/slow/accept_local
                    echo 0 >conf/all/rp_filter; echo 0 >conf/slow/rp_filter
                    ip link set slow up
                    ip route add 10.0.0.0/24 dev slow table 7 src %s
                    ip rule add iif lo lookup 7
                    """
                            .formatted(NamespaceNetwork.address(machine)));
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /** Compiles the program into that directory. The tests run in their module's directory. */
    public static Path compile(Path directory) throws IOException {
        Path program = directory.resolve("slow-network");
        Namespaces.run(List.of("cc", "-o", program.toString(), "../../bench/slow-network.c"));
        return program;
    }

    /** New packets take the direct way again. Delayed packets still arrive. */
    public void bypass() throws IOException {
        run("ip rule delete iif lo lookup 7");
    }

    /** The number of delayed packets that the machine has sent on, over all its slow links. */
    public long forwarded() throws IOException {
        List<List<String>> table =
                run("cat /proc/net/snmp")
                        .lines()
                        .map(line -> List.of(line.split(" ", -1)))
                        .toList();
        return Long.parseLong(table.get(1).get(table.get(0).indexOf("ForwDatagrams")));
    }

    public boolean hasDropped() throws IOException {
        return packets("rx") < packets("tx");
    }

    private long packets(String direction) throws IOException {
        return Long.parseLong(
                run("cat /sys/class/net/slow/statistics/" + direction + "_packets").strip());
    }

    private String run(String script) throws IOException {
        return Namespaces.run(command("sh", "-ec", script));
    }

    private List<String> command(String... words) {
        List<String> all = new ArrayList<>(network.command(machine));
        all.addAll(List.of(words));
        return all;
    }

    @Override
    public void close() {
        device.destroyForcibly().onExit().join();
    }
}
