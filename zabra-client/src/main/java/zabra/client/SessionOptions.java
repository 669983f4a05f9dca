package zabra.client;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * How a session is kept.
 *
 * @param timeout the servers end the session when they did not hear from it for so long
 * @param readOnly whether a server without quorum will do
 * @param sockets where connections come from
 * @param login how the client logs in; empty: it does not
 * @param connectionWait so long a request may wait for a connection
 * @param replyMax the longest reply that is read, in bytes
 * @param listener is told of the session's state
 * @param events calls the listener and watchers; empty: a thread of the session
 */
record SessionOptions(
        ConnectString servers,
        Duration timeout,
        boolean readOnly,
        Sockets sockets,
        Optional<Login> login,
        Duration connectionWait,
        int replyMax,
        SessionListener listener,
        Optional<Executor> events) {}
