package example;

import static java.nio.charset.StandardCharsets.UTF_8;

import zabra.client.ZabraClient;
import zabra.client.Znode;
import zabra.client.recipes.Group;
import zabra.client.recipes.LeaderElection;
import zabra.client.recipes.TreeCache;

/** Registers itself and follows /config. The leader copies /config/greeting to /report. */
public final class Service {
    private Service() {}

    /** Arguments: a connect string and a name. */
    public static void main(String[] arguments) throws InterruptedException {
        run(arguments[0], arguments[1]);
    }

    static void run(String servers, String name) throws InterruptedException {
        try (ZabraClient client = ZabraClient.to(servers).autoRecover(true).connect();
                Group group = Group.start(client, "/services");
                TreeCache config = TreeCache.start(client, "/config")) {
            group.join(name, "ready".getBytes(UTF_8)).await();
            config.loaded().await();
            LeaderElection election = new LeaderElection(client, "/jobs/report");
            election.runAsLeader(name, term -> report(client, config));
        }
    }

    private static Void report(ZabraClient client, TreeCache config) throws InterruptedException {
        while (true) {
            byte[] greeting = config.get("/config/greeting").map(Znode::data).orElse(new byte[0]);
            client.createOrSet("/report", greeting).await();
            Thread.sleep(200);
        }
    }
}
