package zabra.cli.crash;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Searches the crash points of the jobs, in a JVM whose files are {@link SimulatedFiles}. */
final class CrashSearch {
    private CrashSearch() {}

    /**
     * Prints a line for each job, and the steps of its first failure.
     *
     * @param arguments a pattern for the names of the jobs, and the three numbers of {@link
     *     CrashPoints.Depth}
     */
    public static void main(String[] arguments) throws IOException {
        CrashPoints.Depth depth =
                new CrashPoints.Depth(
                        Integer.parseInt(arguments[1]),
                        Integer.parseInt(arguments[2]),
                        Integer.parseInt(arguments[3]));
        // A rescue makes sure that no other member listens.
        List<Socket> closed = new ArrayList<>();
        for (int member = 1; member <= 5; member++) {
            closed.add(new Socket());
            closed.getLast().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        }
        List<Integer> ports = closed.stream().map(Socket::getLocalPort).toList();
        for (Map.Entry<String, Job> job : jobs(ports).entrySet()) {
            if (job.getKey().matches(arguments[0])) {
                search(job.getKey(), new CrashPoints(job.getValue(), depth));
            }
        }
        for (Socket socket : closed) {
            socket.close();
        }
    }

    private static void search(String name, CrashPoints points) throws IOException {
        long start = System.nanoTime();
        String outcome;
        try {
            outcome = "holds: " + points.search();
        } catch (CrashPoints.Broken e) {
            outcome = "BREAKS: " + e.getMessage();
        }
        System.out.printf(
                "%s (%d ms) %s%n", name, (System.nanoTime() - start) / 1_000_000, outcome);
    }

    private static Map<String, Job> jobs(List<Integer> closedPorts) {
        Map<String, Job> jobs = new LinkedHashMap<>();
        Installation plain = Installation.of("/data/zk", closedPorts);
        jobs.put("members-first", new MembersJob(plain, true));
        jobs.put("members-next", new MembersJob(plain, false));
        jobs.put("backup-first", new BackupJob(BackupJob.Case.FIRST));
        jobs.put("backup-busy", new BackupJob(BackupJob.Case.BUSY));
        jobs.put("backup-next", new BackupJob(BackupJob.Case.NEXT));
        jobs.put("backup-merge", new BackupJob(BackupJob.Case.SMALL_PIECES));
        jobs.put("retention-objects", new BackupJob(BackupJob.Case.OLD_OBJECTS));
        jobs.put("retention-series", new BackupJob(BackupJob.Case.OLD_SERIES));
        addServerJobs(jobs, "", plain);
        addServerJobs(jobs, "+log", Installation.of("/log/zk", closedPorts));
        return jobs;
    }

    private static void addServerJobs(Map<String, Job> jobs, String suffix, Installation server) {
        jobs.put("restore-archive" + suffix, RestoreJob.fromArchive(server, "exact"));
        jobs.put("restore-new-epoch" + suffix, RestoreJob.fromArchive(server, "new-epoch"));
        jobs.put("restore-empty" + suffix, RestoreJob.ontoEmptyDisks(server));
        jobs.put("restore-store" + suffix, RestoreJob.fromStore(server));
        jobs.put("restore-own" + suffix, RestoreJob.fromOwnFiles(server));
        jobs.put("restore-saved" + suffix, RestoreJob.fromSavedCopy(server));
        jobs.put("restore-plan" + suffix, RestoreJob.byPlan(server));
        jobs.put("back-unused" + suffix, RestoreJob.back(server, false));
        jobs.put("back-served" + suffix, RestoreJob.back(server, true));
        jobs.put("rescue" + suffix, RestoreJob.rescue(server));
        jobs.put("rescue-damaged" + suffix, RestoreJob.rescueDamaged(server));
        jobs.put("purge" + suffix, new PurgeJob(server));
        jobs.put("repair" + suffix, new CopyJob(server, CopyJob.Case.DAMAGED));
        jobs.put("first-copy" + suffix, new CopyJob(server, CopyJob.Case.NONE));
        jobs.put("replace" + suffix, new CopyJob(server, CopyJob.Case.DIFFERENT));
    }
}
