package zabra.interop.baddays;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.PTRRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.ReverseMap;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;
import zabra.interop.ensemble.NamespaceNetwork;

/** The DNS of one ensemble. Each server asks at this process's end of its cable. Thread-safe. */
final class NameService implements AutoCloseable {
    enum Health {
        GOOD,
        SLOW,
        FAILING
    }

    /** What the C library loses with each look-up if its first name server is silent. */
    private static final Duration DELAY = Duration.ofSeconds(5);

    private static final int PORT = 53;
    private static final int TTL_SECONDS = 30;

    private final List<DatagramSocket> sockets = new ArrayList<>();
    private final AtomicInteger harmed = new AtomicInteger();
    private volatile Health health = Health.GOOD;

    /** Answers at this address too. Returns the text of a resolv.conf that leads there. */
    synchronized String listen(String address) throws IOException {
        DatagramSocket socket = new DatagramSocket(PORT, InetAddress.ofLiteral(address));
        sockets.add(socket);
        Thread.ofPlatform().daemon().start(() -> serve(socket));
        return "nameserver " + address + "\nsearch .\noptions timeout:10\n";
    }

    /** Returns how many queries were delayed or refused since the last change. */
    int become(Health next) {
        health = next;
        return harmed.getAndSet(0);
    }

    private void serve(DatagramSocket socket) {
        try {
            while (true) {
                DatagramPacket query = new DatagramPacket(new byte[512], 512);
                socket.receive(query);
                Thread.startVirtualThread(() -> reply(socket, query));
            }
        } catch (IOException e) {
            // The socket was closed.
        }
    }

    private void reply(DatagramSocket socket, DatagramPacket query) {
        Health now = health;
        if (now != Health.GOOD) {
            harmed.incrementAndGet();
        }
        try {
            Message asked = new Message(Arrays.copyOf(query.getData(), query.getLength()));
            Message answer = new Message(asked.getHeader().getID());
            answer.getHeader().setFlag(Flags.QR);
            answer.getHeader().setFlag(Flags.RA);
            answer.addRecord(asked.getQuestion(), Section.QUESTION);
            answer.getHeader().setRcode(now == Health.FAILING ? Rcode.SERVFAIL : lookUp(answer));
            Time.pass(now == Health.SLOW ? DELAY : Duration.ZERO);
            byte[] bytes = answer.toWire();
            socket.send(new DatagramPacket(bytes, bytes.length, query.getSocketAddress()));
        } catch (IOException | InterruptedException e) {
            // The ensemble has ended meanwhile.
        }
    }

    /** Adds the answer to the message's question, and returns the code of the reply. */
    private static int lookUp(Message message) throws IOException {
        Name asked = message.getQuestion().getName();
        for (int server = 1; server <= Site.SERVERS; server++) {
            Name name = Name.fromString(NamespaceNetwork.name(server), Name.root);
            InetAddress address = InetAddress.ofLiteral(NamespaceNetwork.address(server));
            if (asked.equals(name)) {
                if (message.getQuestion().getType() == Type.A) {
                    message.addRecord(
                            new ARecord(name, DClass.IN, TTL_SECONDS, address), Section.ANSWER);
                }
                return Rcode.NOERROR;
            }
            if (asked.equals(ReverseMap.fromAddress(address))) {
                message.addRecord(
                        new PTRRecord(asked, DClass.IN, TTL_SECONDS, name), Section.ANSWER);
                return Rcode.NOERROR;
            }
        }
        return Rcode.NXDOMAIN;
    }

    @Override
    public synchronized void close() {
        sockets.forEach(DatagramSocket::close);
    }
}
