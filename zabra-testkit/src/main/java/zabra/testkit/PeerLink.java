package zabra.testkit;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;

/** The relays through which one server reaches another one. */
record PeerLink(Relay quorum, Relay election) {
    static PeerLink open() throws IOException {
        return new PeerLink(new Relay(() -> new Relay.Filter() {}), new Relay(AddressRemover::new));
    }

    /**
     * A server names its real election port when it connects, and the other one would call it back
     * past the relays. The oldest form of that message has only the server's id.
     */
    private static final class AddressRemover implements Relay.Filter {
        @Override
        public void toServer(DataInputStream in, OutputStream out) throws IOException {
            in.skipNBytes(Long.BYTES);
            byte[] id = in.readNBytes(Long.BYTES);
            in.skipNBytes(in.readInt());
            out.write(id);
            in.transferTo(out);
        }
    }
}
