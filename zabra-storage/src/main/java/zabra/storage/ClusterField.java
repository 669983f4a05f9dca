package zabra.storage;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.zip.ZipEntry;

/**
 * The name of the cluster in an archive. It is an extra field of a zip entry, because older
 * releases refuse an entry that they do not know.
 */
final class ClusterField {
    private static final short ID = 0x7a62;
    private static final int HEADER_LENGTH = 4;

    private ClusterField() {}

    static void write(ZipEntry entry, String cluster) {
        if (!cluster.isEmpty()) {
            byte[] name = cluster.getBytes(StandardCharsets.UTF_8);
            ByteBuffer field =
                    ByteBuffer.allocate(HEADER_LENGTH + name.length).order(ByteOrder.LITTLE_ENDIAN);
            entry.setExtra(field.putShort(ID).putShort((short) name.length).put(name).array());
        }
    }

    /** Empty if the entry names no cluster. */
    static String read(ZipEntry entry) {
        byte[] extra = entry.getExtra() == null ? new byte[0] : entry.getExtra();
        ByteBuffer fields = ByteBuffer.wrap(extra).order(ByteOrder.LITTLE_ENDIAN);
        while (fields.remaining() >= HEADER_LENGTH) {
            short id = fields.getShort();
            int length = Math.min(Short.toUnsignedInt(fields.getShort()), fields.remaining());
            if (id == ID) {
                return new String(extra, fields.position(), length, StandardCharsets.UTF_8);
            }
            fields.position(fields.position() + length);
        }
        return "";
    }
}
