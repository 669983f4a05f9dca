package zabra.network.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who begins, who stays and who goes, with one thread that computes only when a test lets it. */
final class HandshakesTest {
    private static final int HELLO_BYTES = 500;

    private final Queue<Runnable> steps = new ArrayDeque<>();
    private final Queue<Runnable> paused = new ArrayDeque<>();
    private final Queue<Client> beginning = new ArrayDeque<>();
    private long now = 5;
    private Handshakes handshakes = limitedTo(250);
    private int computed;

    private Handshakes limitedTo(int max) {
        return new Handshakes(
                max,
                Integer.MAX_VALUE,
                new Handshakes.Environment(
                        () -> now, new SplittableRandom(1), steps::add, 1, paused::add));
    }

    private final class Client implements Handshakes.Connection {
        final Handshakes.Slot slot;

        /** Whether it answers the server's first step at once. */
        boolean answers = true;

        boolean hasBegun;
        boolean isIn;
        boolean isPushedOut;

        Client(String address) {
            slot = handshakes.arrive(this, address);
        }

        Client sendHello() {
            slot.keep(HELLO_BYTES);
            slot.enterQueue();
            return this;
        }

        @Override
        public void begin() {
            hasBegun = true;
            beginning.add(this);
        }

        void firstStep() {
            computed++;
            if (answers) {
                answer();
            }
        }

        void answer() {
            slot.compute(() -> {
                computed++;
                isIn = true;
                slot.finish();
            });
        }

        @Override
        public void giveUp() {
            isPushedOut = true;
        }
    }

    private Client call() {
        return new Client("a").sendHello();
    }

    private List<Client> crowd(int count) {
        return IntStream.range(0, count).mapToObj(_ -> call()).toList();
    }

    private List<Client> flood(int count) {
        List<Client> flood = crowd(count);
        flood.forEach(each -> each.answers = false);
        return flood;
    }

    /** Plays the event loop, and runs so many steps of the thread at most. */
    private void compute(int count) {
        for (int i = 0; i < count; i++) {
            for (Client next = beginning.poll(); next != null; next = beginning.poll()) {
                next.slot.compute(next::firstStep);
                next.slot.begun();
            }
            if (!steps.isEmpty()) {
                steps.remove().run();
            }
        }
    }

    private void pass(long nanos) {
        now += nanos;
        for (int left = paused.size(); left > 0; left--) {
            paused.remove().run();
        }
        compute(1_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {50, 200, 2_000})
    void moreCallersDoNotMeanFewerFinishedHandshakes(int callers) {
        List<Client> crowd = crowd(callers);

        compute(100);

        assertThat(crowd).filteredOn(each -> each.isIn).hasSizeBetween(49, 50);
        assertThat(crowd).noneMatch(each -> each.isPushedOut);
    }

    @Test
    void theNewestCallerPrecedesTheCrowd() {
        crowd(1_000);
        Client newest = call();

        compute(10);

        assertThat(newest.isIn).isTrue();
    }

    @Test
    void theNewestAddressPrecedesACrowdOfAddresses() {
        IntStream.range(0, 1_000).forEach(i -> new Client("host" + i).sendHello());
        Client newest = call();

        compute(10);

        assertThat(newest.isIn).isTrue();
    }

    @Test
    void aFloodClosesNoSlowClientOfAnotherAddress() {
        handshakes = limitedTo(2);
        Client slow = new Client("slow").sendHello();
        slow.answers = false;
        Client beforeItsHello = new Client("late");
        for (int i = 0; i < 1_000; i++) {
            new Client("flood" + i % 10).sendHello().answers = false;
        }

        pass(0);
        pass(Patience.MAX_NANOS - 1);

        assertThat(slow.isPushedOut).isFalse();
        assertThat(beforeItsHello.isPushedOut).isFalse();
    }

    @Test
    void aFinishedConnectionCanRenegotiate() {
        Client client = call();
        compute(2);
        client.slot.leave();

        client.answer();
        compute(1);

        assertThat(computed).isEqualTo(3);
    }

    @Test
    void anOldCallerGetsInWhileNewOnesKeepComing() {
        crowd(2);
        Client old = call();
        for (int i = 0; i < 200 && !old.isIn; i++) {
            crowd(2);
            compute(2);
        }

        assertThat(old.isIn).isTrue();
    }

    @Test
    void aCrowdFromOneAddressDelaysNoOtherAddress() {
        crowd(500);
        Client other = new Client("b").sendHello();
        crowd(500);

        compute(10);

        assertThat(other.isIn).isTrue();
    }

    @Test
    void nothingIsComputedForAClientThatHasLeft() {
        crowd(100).forEach(each -> each.slot.leave());
        Client next = call();

        compute(1_000);

        assertThat(next.isIn).isTrue();
        assertThat(computed).isEqualTo(2);
        assertThat(handshakes.outstanding()).isZero();
    }

    @Test
    void silentConnectionsTakeNoTurnAndMakeRoomForEachOther() {
        handshakes = limitedTo(2);
        Client first = new Client("a");
        Client second = new Client("a");
        Client real = call();
        compute(2);
        assertThat(real.isIn).isTrue();
        assertThat(first.isPushedOut).isFalse();

        now += Patience.MIN_NANOS;
        new Client("a");
        assertThat(first.isPushedOut).isTrue();
        assertThat(second.isPushedOut).isFalse();
        assertThat(handshakes.exceededCount()).isOne();
    }

    @Test
    void aHandshakeThatNeverFinishesLosesItsPlace() {
        handshakes = limitedTo(2);
        List<Client> flood = flood(2);
        Client real = call();
        compute(10);
        pass(Patience.MIN_NANOS - 1);
        assertThat(real.hasBegun).isFalse();

        pass(1);

        assertThat(real.isIn).isTrue();
        assertThat(flood).extracting(each -> each.isPushedOut).containsExactly(true, false);
    }

    @Test
    void aCrowdOnASlowLinkDoesNotDisplaceItself() {
        handshakes = limitedTo(Patience.PATIENT_EVERY);
        List<Client> crowd = flood(100);
        compute(1_000);
        List<Client> asked = new ArrayList<>();
        for (int roundTrip = 0; roundTrip < 20; roundTrip++) {
            crowd.stream().filter(each -> each.hasBegun && !each.isIn).forEach(asked::add);
            pass(Patience.MIN_NANOS * 3 / 2);
            asked.stream().filter(each -> !each.isPushedOut).forEach(Client::answer);
            asked.clear();
            compute(1_000);
        }

        assertThat(crowd).filteredOn(each -> !each.isIn).hasSize(Patience.PATIENT_EVERY - 1);
    }

    @Test
    void waitingConnectionsKeepBoundedMemory() {
        handshakes = limitedTo(2);
        int fitting = 2 * Handshakes.ROOM_BYTES / (Handshakes.CONNECTION_BYTES + HELLO_BYTES);
        Client silent = new Client("a");
        List<Client> crowd = crowd(1_000);

        assertThat(handshakes.outstanding()).isEqualTo(2 + fitting);
        assertThat(silent.isPushedOut).isTrue();
        assertThat(crowd.subList(1_000 - fitting, 1_000)).noneMatch(each -> each.isPushedOut);

        Client beforeItsHello = new Client("a");
        crowd(2);
        assertThat(beforeItsHello.isPushedOut).isFalse();
    }

    @Test
    void clientsThatGiveUpWaitingCountForAMinute() {
        List<Client> crowd = crowd(5);
        crowd.get(2).slot.leave();
        assertThat(handshakes.turnedAwayLately()).isZero();

        now += Patience.MIN_NANOS;
        crowd.get(3).slot.leave();
        now += Handshakes.CALM_NANOS - 1;
        assertThat(handshakes.turnedAwayLately()).isOne();
        now++;
        assertThat(handshakes.turnedAwayLately()).isZero();
    }

    static IntStream seeds() {
        return IntStream.range(0, 200);
    }

    /** {@link Handshakes} asserts its own counts. This test also counts the open clients. */
    @ParameterizedTest
    @MethodSource("seeds")
    void noOrderOfEventsLosesAConnectionOrAStep(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        handshakes = limitedTo(1 + random.nextInt(8));
        List<Client> open = new ArrayList<>();
        for (int event = 0; event < 500; event++) {
            Client any = open.isEmpty() ? null : open.get(random.nextInt(open.size()));
            switch (any == null ? 0 : random.nextInt(9)) {
                case 0, 1 -> {
                    open.add(new Client("host" + random.nextInt(4)));
                    open.getLast().answers = random.nextBoolean();
                }
                case 2, 3, 4 -> any.sendHello();
                case 5 -> any.slot.keep(random.nextInt(Handshakes.ROOM_BYTES));
                case 6 -> {
                    any.slot.leave();
                    open.remove(any);
                }
                case 7 -> compute(random.nextInt(4));
                default -> pass(random.nextLong(Patience.MAX_NANOS));
            }
            open.removeIf(each -> each.isIn || each.isPushedOut);
            assertThat(handshakes.outstanding()).isEqualTo(open.size());
        }

        open.forEach(each -> each.slot.leave());
        compute(1_000);
        assertThat(handshakes.outstanding()).isZero();
        Client first = call();
        Client second = new Client("b").sendHello();
        assertThat(first.hasBegun).isTrue();
        compute(4);
        assertThat(List.of(first, second)).allMatch(each -> each.isIn);
    }
}
