package zabra.simulator.search;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import zabra.simulator.client.SimulatedClient.Xids;

/** One line of a schedule. {@code toString} gives the text that {@link #parse} reads. */
sealed interface Step {
    int SESSION_MILLIS = 20 * Setting.TICK_MILLIS;

    /** Servers grant no less, and a client that asks for much less never waits for their answer. */
    int SESSION_MILLIS_MIN = 2 * Setting.TICK_MILLIS;

    /** A step that a client takes. */
    sealed interface OfClient extends Step {
        String client();
    }

    /** {@code c1 connect s2 4000}. A client that has a session takes it along. */
    record Connect(String client, String server, int sessionMillis) implements OfClient {
        @Override
        public String toString() {
            return client
                    + " connect "
                    + server
                    + (sessionMillis == SESSION_MILLIS ? "" : " " + sessionMillis);
        }
    }

    /** {@code c1 leave}: the client closes its connection, but not its session. */
    record Leave(String client) implements OfClient {
        @Override
        public String toString() {
            return client + " leave";
        }
    }

    /** {@code c1 xids restarting} */
    record Numbering(String client, Xids xids) implements OfClient {
        @Override
        public String toString() {
            return client + " xids " + Words.of(xids);
        }
    }

    /** {@code c1 set /a}. With {@code &} behind it, the next step does not wait for the reply. */
    record Send(String client, Request request, String argument, boolean waits)
            implements OfClient {
        @Override
        public String toString() {
            return (client + " " + Words.of(request) + " " + argument).strip()
                    + (waits ? "" : " &");
        }
    }

    /** {@code wait 2000}, in milliseconds. */
    record Wait(int millis) implements Step {
        @Override
        public String toString() {
            return "wait " + millis;
        }
    }

    /** {@code heal}: ends all faults, and waits until the servers agree. */
    record Heal() implements Step {
        @Override
        public String toString() {
            return "heal";
        }
    }

    /**
     * {@code kill s3}, or {@code kill s3 before ACK 2 from s1 to s3}. The second form happens
     * during the step above it. It counts such packets from the line above it.
     *
     * @param server null unless the fault hits one server
     * @param before null for the first form
     */
    record Strike(Fault fault, String server, Packet before, int count) implements Step {
        @Override
        public String toString() {
            String what = Words.of(fault) + (server == null ? "" : " " + server);
            return before == null ? what : what + " before " + before.text(count);
        }
    }

    /** Whether it happens during the step above it. */
    default boolean interrupts() {
        return this instanceof Strike strike && strike.before() != null;
    }

    /**
     * @throws IllegalArgumentException if the line is no step
     */
    static Step parse(String line) {
        Matcher m;
        if ((m = match("(c[1-9]) connect\\b ?(.*)", line)) != null) {
            return connect(m.group(1), m.group(2));
        } else if ((m = match("(c[1-9]) leave", line)) != null) {
            return new Leave(m.group(1));
        } else if ((m = match("(c[1-9]) xids (\\S+)", line)) != null) {
            return new Numbering(m.group(1), Words.parse(Xids.values(), m.group(2)));
        } else if ((m = match("(c[1-9]) ([a-z-]+) ?([^ &]*)( &)?", line)) != null) {
            Request request = Words.parse(Request.values(), m.group(2));
            if (!request.accepts(m.group(3))) {
                throw new IllegalArgumentException(m.group(2) + " takes " + request.expected());
            }
            return new Send(m.group(1), request, m.group(3), m.group(4) == null);
        } else if ((m = match("wait (\\d{1,6})", line)) != null) {
            return new Wait(Integer.parseInt(m.group(1)));
        }
        return line.equals("heal") ? new Heal() : strike(line);
    }

    private static Connect connect(String client, String rest) {
        Matcher m = match("(s[1-4])(?: (\\d{1,6}))?", rest);
        if (m == null || number(m.group(2), SESSION_MILLIS) < SESSION_MILLIS_MIN) {
            throw new IllegalArgumentException(
                    "connect takes a server, s1 to s4, and may take a timeout of %d to 999999 ms"
                            .formatted(SESSION_MILLIS_MIN));
        }
        return new Connect(client, m.group(1), number(m.group(2), SESSION_MILLIS));
    }

    private static Strike strike(String line) {
        Matcher m =
                match(
                        "([a-z-]+)(?: (s[1-4]))?(?: before ([A-Z_\\d]+)(?: ([1-9]\\d{0,5}))?"
                                + " from ([cs]\\d) to ([cs]\\d))?",
                        line);
        if (m == null) {
            throw new IllegalArgumentException(
                    "a step looks like c1 connect s1, c1 set /a, wait 100, heal, kill s1 or kill s3"
                        + " before ACK from s1 to s3. Clients are c1 to c9, servers s1 to s4, and"
                        + " numbers have up to six digits");
        }
        Fault fault = Words.parse(Fault.values(), m.group(1));
        Packet before = m.group(3) == null ? null : new Packet(m.group(3), m.group(5), m.group(6));
        if ((fault.scope() == Fault.Scope.SERVER) == (m.group(2) == null)) {
            throw new IllegalArgumentException(
                    m.group(2) == null ? "name a server, s1 to s4" : "this fault takes no server");
        } else if (fault.scope() == Fault.Scope.CONNECTION && before == null) {
            throw new IllegalArgumentException("name a packet, as in: before ACK from s1 to s3");
        }
        return new Strike(fault, m.group(2), before, number(m.group(4), 1));
    }

    private static Matcher match(String pattern, String line) {
        Matcher matcher = Pattern.compile(pattern).matcher(line);
        return matcher.matches() ? matcher : null;
    }

    private static int number(String digits, int otherwise) {
        return digits == null ? otherwise : Integer.parseInt(digits);
    }
}
