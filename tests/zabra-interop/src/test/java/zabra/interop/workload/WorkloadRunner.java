package zabra.interop.workload;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * Reads lines such as {@code prepare lock 2} and {@code run lock 2}: a step, a workload and its
 * size. It answers each with a number.
 */
final class WorkloadRunner {
    private WorkloadRunner() {}

    /** The argument is a connect string. */
    public static void main(String[] arguments) throws Exception {
        Sessions sessions = new Sessions(arguments[0]);
        Map<String, Workload> workloads = new HashMap<>();
        BufferedReader in =
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            String[] words = line.split(" ", -1);
            String root = "/" + words[1] + "-" + words[2];
            if (!workloads.containsKey(root)) {
                workloads.put(root, create(words[1], Integer.parseInt(words[2]), sessions, root));
            }
            if (words[0].equals("prepare")) {
                workloads.get(root).prepare();
                System.out.println(0);
            } else {
                System.out.println(workloads.get(root).run());
            }
        }
    }

    private static Workload create(String name, int size, Sessions sessions, String root)
            throws Exception {
        return switch (name) {
            case "large-writes" -> new LargeWrites(sessions, root, size);
            case "large-reads" -> new LargeReads(sessions, root, size);
            case "bystander" -> new Bystander(sessions, size);
            case "quiet" -> new QuietSessions(sessions, root, size);
            case "deployment" -> new Deployment(sessions, root, size);
            case "return" -> new ReturningSessions(sessions, size);
            case "lock" -> new CuratorLock(sessions, root, size);
            case "insert", "a", "c" -> new Ycsb(sessions, name, size);
            default -> throw new IllegalArgumentException("no workload is called " + name);
        };
    }
}
