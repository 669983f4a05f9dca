package zabra.cli.crash;

import java.io.IOException;
import picocli.CommandLine;
import zabra.cli.data.PurgeCommand;
import zabra.tools.history.Source;
import zabra.tools.history.Verification;

/** {@code zabra purge} on a server with six snapshots. */
record PurgeJob(Installation server, CommandLine command) implements Job {
    PurgeJob(Installation server) {
        this(server, new CommandLine(new PurgeCommand()));
    }

    @Override
    public void prepare() throws IOException {
        History history = server.install();
        for (int i = 0; i < 4; i++) {
            history.snapshot().commit(1);
        }
    }

    @Override
    public void run(int attempt) throws IOException {
        Installation.execute(command, Installation.CONFIG);
    }

    @Override
    public String state() throws IOException {
        return server.start().state();
    }

    @Override
    public String result() throws IOException {
        return server.dataFiles().toString();
    }

    /** If newer snapshots are damaged, the server needs the log after the oldest one. */
    @Override
    public void checkCopies() throws IOException {
        CrashPoints.require(
                Installation.list(server.dirs().snapshotFiles(), "snapshot.*").size() >= 3,
                "fewer than three snapshots are left");
        try (Source source = Source.open(Installation.CONFIG, null, null)) {
            Verification files = Verification.of(source, _ -> {}).getFirst();
            CrashPoints.require(files.isGood(), files.text());
        }
    }
}
