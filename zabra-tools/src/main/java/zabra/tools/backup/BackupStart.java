package zabra.tools.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Consumer;
import zabra.storage.FailureText;
import zabra.storage.StorageException;
import zabra.tools.data.Ticker;
import zabra.tools.settings.WrongSettingException;

/** Gets what a backup needs before its first copy, such as its key. One thread. */
public interface BackupStart {
    /** Gets one of these things. */
    interface Step<T> {
        T run() throws IOException;
    }

    <T> T get(Step<T> step) throws IOException, InterruptedException;

    /** For a single run, which reports the first failure. */
    static BackupStart once() {
        return Step::run;
    }

    /** Repeats each step until it works. Only a wrong setting ends the wait. */
    static BackupStart waiting(Ticker ticker, BackupMetrics metrics, Consumer<String> notes) {
        return new BackupStart() {
            @Override
            public <T> T get(Step<T> step) throws WrongSettingException, InterruptedException {
                String lastNote = "";
                while (true) {
                    try {
                        return step.run();
                    } catch (WrongSettingException e) {
                        throw e;
                    } catch (IOException | UncheckedIOException | StorageException e) {
                        metrics.failed();
                        String note =
                                "The backup cannot begin yet, and tries again: "
                                        + FailureText.of(e);
                        if (!note.equals(lastNote)) {
                            notes.accept(note);
                        }
                        lastNote = note;
                    }
                    ticker.await();
                }
            }
        };
    }
}
