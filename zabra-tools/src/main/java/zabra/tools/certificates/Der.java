package zabra.tools.certificates;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Writes the few values of ASN.1 that a certificate needs, by the rules of DER (X.690). */
final class Der {
    private static final Instant YEAR_2050 = Instant.parse("2050-01-01T00:00:00Z");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMddHHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private Der() {}

    static byte[] sequence(byte[]... parts) {
        return value(0x30, parts);
    }

    /** The field {@code [number] EXPLICIT}. */
    static byte[] explicit(int number, byte[] inner) {
        return value(0xa0 | number, inner);
    }

    /** The field {@code [number] IMPLICIT} of a type that consists of bytes. */
    static byte[] implicit(int number, byte[] bytes) {
        return value(0x80 | number, bytes);
    }

    static byte[] yes() {
        return value(0x01, new byte[] {-1});
    }

    static byte[] integer(BigInteger number) {
        return value(0x02, number.toByteArray());
    }

    static byte[] bits(byte[] bytes) {
        return value(0x03, new byte[1], bytes);
    }

    /**
     * Up to eight flags, with the first one in the highest bit. DER drops the unset flags at the
     * end.
     */
    static byte[] flags(int bits) {
        return value(0x03, new byte[] {(byte) Integer.numberOfTrailingZeros(bits), (byte) bits});
    }

    static byte[] octets(byte[] bytes) {
        return value(0x04, bytes);
    }

    static byte[] identifier(int... arcs) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(40 * arcs[0] + arcs[1]);
        for (int i = 2; i < arcs.length; i++) {
            for (int shift = 28; shift > 0; shift -= 7) {
                if (arcs[i] >> shift != 0) {
                    out.write((arcs[i] >> shift) | 0x80);
                }
            }
            out.write(arcs[i] & 0x7f);
        }
        return value(0x06, out.toByteArray());
    }

    /** RFC 5280 demands UTCTime before 2050, and GeneralizedTime from then on. */
    static byte[] time(Instant instant) {
        String text = TIME.format(instant);
        return instant.isBefore(YEAR_2050)
                ? value(0x17, ascii(text.substring(2)))
                : value(0x18, ascii(text));
    }

    static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static byte[] value(int tag, byte[]... parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            content.writeBytes(part);
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        int length = content.size();
        int lengthBytes = Integer.BYTES - Integer.numberOfLeadingZeros(length) / Byte.SIZE;
        if (length >= 0x80) {
            out.write(0x80 | lengthBytes);
            for (int i = lengthBytes - 1; i > 0; i--) {
                out.write(length >> (Byte.SIZE * i));
            }
        }
        out.write(length);
        out.writeBytes(content.toByteArray());
        return out.toByteArray();
    }
}
