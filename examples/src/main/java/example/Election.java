package example;

import zabra.client.ZabraClient;
import zabra.client.recipes.LeaderElection;

/** Start several of these. One leads for five seconds, and then the next one. */
public final class Election {
    private Election() {}

    /** Arguments: a connect string and a name. */
    public static void main(String[] arguments) throws InterruptedException {
        lead(arguments[0], arguments[1], 50);
    }

    static void lead(String servers, String name, int steps) throws InterruptedException {
        try (ZabraClient client = ZabraClient.to(servers).autoRecover(true).connect()) {
            LeaderElection election = new LeaderElection(client, "/jobs/leader");
            election.watchLeader(leader -> System.out.println(leader.orElse("nobody") + " leads"));
            election.runAsLeader(
                    name,
                    term -> {
                        for (int step = 0; step < steps && term.isHeld(); step++) {
                            work(name, term.fencingNumber());
                        }
                        return null;
                    });
        }
    }

    private static void work(String name, long fencingNumber) throws InterruptedException {
        System.out.println(name + " works with fencing number " + fencingNumber);
        Thread.sleep(100);
    }
}
