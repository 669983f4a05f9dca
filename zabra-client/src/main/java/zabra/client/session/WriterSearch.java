package zabra.client.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Looks for a server that takes writes, while the session is on a read-only server. */
final class WriterSearch {
    private static final byte[] QUESTION = "isro".getBytes(UTF_8);
    private static final long PAUSE_MILLIS_MIN = 1_000;
    private static final long PAUSE_MILLIS_MAX = 8_000;

    private final Driver driver;
    private final List<Address> names;
    private final Consumer<Address> onFound;
    private final List<Driver.Channel> channels = new ArrayList<>();
    private boolean stopped;

    WriterSearch(Driver driver, List<Address> names, Consumer<Address> onFound) {
        this.driver = driver;
        this.names = names;
        this.onFound = onFound;
        askAfter(PAUSE_MILLIS_MIN);
    }

    private void askAfter(long pauseMillis) {
        driver.schedule(
                pauseMillis,
                () -> {
                    if (!stopped) {
                        closeChannels();
                        for (Address name : names) {
                            driver.resolve(
                                    name, found -> found.forEach(address -> ask(name, address)));
                        }
                        askAfter(Math.min(2 * pauseMillis, PAUSE_MILLIS_MAX));
                    }
                });
    }

    private void ask(Address name, Address address) {
        if (!stopped) {
            Driver.Channel channel = driver.connect(address, new Answer(name));
            channels.add(channel);
            channel.send(QUESTION, QUESTION.length, false);
        }
    }

    void stop() {
        stopped = true;
        closeChannels();
    }

    private void closeChannels() {
        channels.forEach(Driver.Channel::close);
        channels.clear();
    }

    /** Ignores failures, because the next round asks again. */
    private final class Answer implements Driver.Receiver {
        private final Address name;
        private String text = "";

        Answer(Address name) {
            this.name = name;
        }

        @Override
        public void onBytes(byte[] bytes, int length) {
            text +=
                    new String(
                            bytes,
                            0,
                            Math.min(length, 2 - text.length()),
                            StandardCharsets.US_ASCII);
            if (text.equals("rw")) {
                onFound.accept(name);
            }
        }

        @Override
        public void onConnectFailed(String reason) {}

        @Override
        public void onClosed(@Nullable String reason) {}
    }
}
