package zabra.peer.access;

import java.util.Optional;
import java.util.StringJoiner;
import zabra.tree.acl.IpAddress;
import zabra.tree.acl.IpAuthProvider;

/**
 * An IP address, or a network. An IPv4 address fills the first 32 bits of {@code high}. The bits
 * behind the prefix are zero.
 */
public record Network(boolean v6, long high, long low, int bits) {
    /** Reads {@code 10.0.0.7}, {@code 10.0.0.0/24} or the same for IPv6. It drops a scope. */
    public static Optional<Network> parse(String text) {
        String[] parts = text.replaceFirst("%[^/]*", "").split("/", 2);
        byte[] address = IpAddress.parse(parts[0]);
        if (address == null || (parts.length > 1 && !parts[1].matches("[0-9]{1,3}"))) {
            return Optional.empty();
        }
        long[] halves = new long[2];
        for (int i = 0; i < address.length; i++) {
            halves[i / 8] |= (address[i] & 0xffL) << (56 - 8 * (i % 8));
        }
        Network single = new Network(address.length > 4, halves[0], halves[1], 8 * address.length);
        int bits = parts.length > 1 ? Integer.parseInt(parts[1]) : single.bits;
        return bits <= single.bits ? Optional.of(single.widen(bits)) : Optional.empty();
    }

    /** The network of at most that many bits which contains this one. */
    public Network widen(int prefixBits) {
        int kept = Math.min(bits, prefixBits);
        return new Network(v6, high & mask(kept), low & mask(kept - 64), kept);
    }

    private static long mask(int ones) {
        return ones <= 0 ? 0 : -1L << (64 - Math.min(64, ones));
    }

    public boolean contains(Network other) {
        return other.bits >= bits && other.widen(bits).equals(this);
    }

    public boolean isSingle() {
        return bits == (v6 ? 128 : 32);
    }

    /** This network as an identity of a rule or an ACL. */
    public String identity() {
        return IpAuthProvider.SCHEME + ":" + this;
    }

    @Override
    public String toString() {
        StringJoiner address = new StringJoiner(v6 ? ":" : ".");
        for (int i = 0; i < (v6 ? 8 : 4); i++) {
            address.add(
                    v6
                            ? Long.toHexString(
                                    ((i < 4 ? high : low) >>> (48 - 16 * (i % 4))) & 0xffff)
                            : Long.toString((high >>> (56 - 8 * i)) & 0xff));
        }
        return isSingle() ? address.toString() : address + "/" + bits;
    }
}
