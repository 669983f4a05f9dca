package zabra.tools.keys;

import com.exceptionfactory.jagged.PayloadException;
import com.exceptionfactory.jagged.RecipientStanzaReader;
import com.exceptionfactory.jagged.UnsupportedRecipientStanzaException;
import com.exceptionfactory.jagged.framework.stream.StandardDecryptingChannelFactory;
import com.exceptionfactory.jagged.framework.stream.StandardEncryptingChannelFactory;
import com.exceptionfactory.jagged.x25519.X25519KeyFactory;
import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaReaderFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaWriterFactory;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import javax.crypto.spec.SecretKeySpec;
import zabra.storage.StorageException;

/** Reads and writes the format age. Only this class uses the library. */
final class Age {
    private Age() {}

    static String newKey() throws IOException {
        try {
            return new X25519KeyPairGenerator().generateKeyPair().getPrivate().toString();
        } catch (GeneralSecurityException e) {
            throw new IOException("this Java runtime cannot make a key for X25519", e);
        }
    }

    /** Whoever knows the result can forge a backup, so nothing stores or prints it. */
    static String publicKey(String key) throws GeneralSecurityException {
        return new X25519KeyFactory()
                .translateKey(new SecretKeySpec(key.getBytes(StandardCharsets.US_ASCII), "X25519"))
                .toString();
    }

    /** Closing the result writes the end, and closes {@code out}. */
    static OutputStream encrypt(String publicKey, OutputStream out) throws IOException {
        try {
            return Channels.newOutputStream(
                    new StandardEncryptingChannelFactory()
                            .newEncryptingChannel(
                                    Channels.newChannel(out),
                                    List.of(
                                            X25519RecipientStanzaWriterFactory
                                                    .newRecipientStanzaWriter(publicKey))));
        } catch (GeneralSecurityException e) {
            throw new IOException("this Java runtime cannot encrypt the backup", e);
        }
    }

    /** The result gives only authentic bytes. Damage is a {@link StorageException}. */
    static InputStream decrypt(List<String> keys, String name, InputStream in) throws IOException {
        try {
            List<RecipientStanzaReader> readers = new ArrayList<>();
            for (String key : keys) {
                readers.add(X25519RecipientStanzaReaderFactory.newRecipientStanzaReader(key));
            }
            return new Plain(
                    name,
                    new StandardDecryptingChannelFactory()
                            .newDecryptingChannel(Channels.newChannel(in), readers));
        } catch (UnsupportedRecipientStanzaException e) {
            throw new StorageException(
                    name + " is encrypted with another key, or its beginning is damaged", e);
        } catch (GeneralSecurityException
                | PayloadException
                | BufferUnderflowException
                | IllegalArgumentException e) {
            throw damaged(name, e);
        }
    }

    private static StorageException damaged(String name, Exception cause) {
        return new StorageException(name + " is damaged, cut off or forged", cause);
    }

    private static final class Plain extends InputStream {
        private final String name;
        private final ReadableByteChannel channel;

        Plain(String name, ReadableByteChannel channel) {
            this.name = name;
            this.channel = channel;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            ByteBuffer buffer = ByteBuffer.wrap(target, offset, length);
            try {
                channel.read(buffer);
            } catch (PayloadException e) {
                throw damaged(name, e);
            }
            int count = buffer.position() - offset;
            return count == 0 && length > 0 ? -1 : count;
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
