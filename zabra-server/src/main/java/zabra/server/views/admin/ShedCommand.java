package zabra.server.views.admin;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import zabra.json.JsonReader;
import zabra.network.http.HttpCall;
import zabra.server.run.Loggers;
import zabra.server.telemetry.status.ClientControl;
import zabra.server.telemetry.status.ServerStatus;

/** Runs {@code shed_connections}: it disconnects each client with a given probability. */
final class ShedCommand {
    private static final Logger LOG = Loggers.of(ShedCommand.class);
    private static final int BODY_BYTES_MAX = 4096;
    private static final int BAD_REQUEST = 400;
    private static final int WRONG_METHOD = 405;
    private static final String USAGE =
            "shed_connections takes POST with {\"percentage\": N}, where N is from 0 to 100";

    private ShedCommand() {}

    static AdminAnswer run(HttpCall call, ServerStatus status) {
        if (!call.isPost()) {
            return AdminAnswer.error(WRONG_METHOD, USAGE);
        }
        int percentage = percentage(call);
        if (percentage < 0 || percentage > 100) {
            return AdminAnswer.error(BAD_REQUEST, USAGE);
        }
        int shed = 0;
        for (ClientControl client : status.clients(Integer.MAX_VALUE)) {
            if (ThreadLocalRandom.current().nextInt(100) < percentage) {
                client.closeConnection();
                shed++;
            }
        }
        LOG.info("Closed {} client connections, as {} asked", shed, call.remoteHost());
        return AdminAnswer.of(Map.of("connections_shed", shed, "percentage_requested", percentage));
    }

    /** The number in the body; -1 if there is none. */
    private static int percentage(HttpCall call) {
        try {
            String body =
                    new String(call.body().readNBytes(BODY_BYTES_MAX), StandardCharsets.UTF_8);
            return JsonReader.read(body) instanceof Map<?, ?> fields
                            && fields.get("percentage") instanceof Integer number
                    ? number
                    : -1;
        } catch (IOException e) {
            return -1;
        }
    }
}
