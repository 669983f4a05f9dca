package zabra.network.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import zabra.consensus.quorum.Member;
import zabra.protocol.quorum.PeerAddress;

/**
 * Finds out whether a member is stopped, although its client address is unknown. Zabra and
 * ZooKeeper listen at their election ports in every role.
 */
public final class ElectionPorts {
    private static final int TIMEOUT_MILLIS = 1_000;

    private ElectionPorts() {}

    /** Whether the member's machine says that nothing listens at any of its election ports. */
    public static boolean areClosed(Member member) {
        return member.endpoints().stream().allMatch(each -> isClosed(each.electionAddress()));
    }

    private static boolean isClosed(PeerAddress address) {
        // A wildcard would lead to this machine.
        if (address.isWildcard()) {
            return false;
        }
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address.host(), address.port()), TIMEOUT_MILLIS);
            return false;
        } catch (IOException e) {
            return e instanceof ConnectException;
        }
    }
}
