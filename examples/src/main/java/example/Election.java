package example;

import zabra.client.ClientException;
import zabra.client.ZabraClient;
import zabra.client.recipes.Grant;
import zabra.client.recipes.LeaderElection;
import zabra.protocol.ErrorCode;

/** Start several of these. One leads for five seconds, and then the next one. */
public final class Election {
    private Election() {}

    /** Arguments: a connect string and a name. */
    public static void main(String[] arguments) throws InterruptedException {
        lead(arguments[0], arguments[1], 50);
    }

    static void lead(String servers, String name, int steps) throws InterruptedException {
        int done = 0;
        while (done < steps) {
            try (ZabraClient client = ZabraClient.to(servers).connect();
                    Grant term = new LeaderElection(client, "/jobs/leader").campaign(name)) {
                term.onLost(reason -> System.out.println(name + " no longer leads: " + reason));
                for (; done < steps && term.isHeld(); done++) {
                    work(name, term.fencingNumber());
                }
            } catch (ClientException e) {
                // After an expiry, or without any server, the next round opens a new session.
                if (e.code() != ErrorCode.SESSIONEXPIRED && e.code() != ErrorCode.CONNECTIONLOSS) {
                    throw e;
                }
            }
        }
    }

    private static void work(String name, long fencingNumber) throws InterruptedException {
        System.out.println(name + " works with fencing number " + fencingNumber);
        Thread.sleep(100);
    }
}
