package zabra.tools.connect;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import zabra.admin.operations.AdminException;
import zabra.admin.operations.Operations;
import zabra.client.ConnectString;

@Timeout(60)
final class ServerSessionTest {

    /** Hides the end of the input until the client writes its third frame, or closes the socket. */
    private static final class LateEnd extends Socket {
        private final CountDownLatch writes = new CountDownLatch(3);

        @Override
        public InputStream getInputStream() throws IOException {
            return new FilterInputStream(super.getInputStream()) {
                @Override
                public int read(byte[] bytes, int offset, int length) throws IOException {
                    int count = in.read(bytes, offset, length);
                    if (count < 0) {
                        try {
                            writes.await();
                        } catch (InterruptedException e) {
                            throw new InterruptedIOException();
                        }
                    }
                    return count;
                }
            };
        }

        @Override
        public OutputStream getOutputStream() throws IOException {
            return new FilterOutputStream(super.getOutputStream()) {
                @Override
                public void write(byte[] bytes, int offset, int length) throws IOException {
                    writes.countDown();
                    out.write(bytes, offset, length);
                }
            };
        }

        @Override
        public void close() throws IOException {
            while (writes.getCount() > 0) {
                writes.countDown();
            }
            super.close();
        }
    }

    @Test
    void eachCallNamesTheMissingLoginAlthoughTheEndOfTheConnectionComesLate(@TempDir Path data)
            throws Exception {
        try (TestServer server =
                        TestServer.start(
                                data, "enforce.auth.enabled=true", "enforce.auth.schemes=digest");
                ServerSession session =
                        new ServerSession(
                                ConnectString.of(server.address()),
                                new Connector(LateEnd::new, false, Optional.empty()),
                                30_000)) {
            for (int call = 0; call < 2; call++) {
                assertThatExceptionOfType(AdminException.class)
                        .isThrownBy(() -> session.call(Operations.MYID.call()))
                        .extracting(AdminException::kind)
                        .isEqualTo(AdminException.Kind.NO_LOGIN);
            }
        }
    }
}
