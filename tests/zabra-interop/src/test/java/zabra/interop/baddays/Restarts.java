package zabra.interop.baddays;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import zabra.interop.ensemble.Member;

/** Harms in which a server ends. {@link Site#revive} starts it afterwards, if it does not run. */
final class Restarts {
    /** ZooKeeper makes several look-ups, one after the other, before it serves. */
    private static final Duration SLOW_START = Duration.ofSeconds(60);

    private Restarts() {}

    static void kill(Member victim) throws InterruptedException {
        victim.kill();
        Time.pass(Harm.BRIEF);
    }

    static void withSlowNames(Site site, Member victim) throws InterruptedException {
        site.names().become(NameService.Health.SLOW);
        restart(site, victim);
        Time.within(SLOW_START, victim::serves);
        Harm.verify(site.names().become(NameService.Health.GOOD) > 0, "a look-up is delayed");
    }

    static void withFailingNames(Site site, Member victim) throws InterruptedException {
        site.names().become(NameService.Health.FAILING);
        restart(site, victim);
        Time.pass(Harm.LONG);
        Harm.verify(site.names().become(NameService.Health.GOOD) > 0, "a look-up fails");
    }

    static void withoutKdc(Site site, Member victim) throws Exception {
        String connect =
                ": </dev/tcp/%s/%d"
                        .formatted(
                                site.network().outside(victim.id()), site.supplies().kdc().port());
        site.disconnectKdc();
        restart(site, victim);
        Time.pass(Harm.LONG);
        Process probe = new ProcessBuilder(site.command(victim, "bash", "-c", connect)).start();
        Harm.verify(probe.waitFor() != 0, "the KDC refuses connections");
        site.connectKdc();
    }

    /** Replaces each ZooKeeper with the site's product, the victim first. */
    static void migrate(Site site, Member victim) throws IOException {
        List<Member> left = new ArrayList<>(site.ensemble().members());
        for (Member member = victim; member != null; member = nextToReplace(left)) {
            left.remove(member);
            member.become(site.product());
            restart(site, member);
            site.ensemble().awaitAll();
            String command = Files.readString(Path.of("/proc/" + member.pid() + "/cmdline"));
            Harm.verify(
                    command.contains(site.product().mainClass()), member + " runs the new product");
        }
    }

    /**
     * The leader comes last, as in the manual. Otherwise chance would decide the number of
     * elections.
     */
    private static Member nextToReplace(List<Member> left) {
        return left.stream()
                .min(Comparator.comparing(member -> member.mode().equals("leader")))
                .orElse(null);
    }

    private static void restart(Site site, Member member) {
        member.stop();
        site.ensemble().start(member);
    }
}
