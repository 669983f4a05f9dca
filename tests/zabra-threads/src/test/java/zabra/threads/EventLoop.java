package zabra.threads;

import java.util.concurrent.atomic.AtomicInteger;
import zabra.peer.exchange.Mailbox;
import zabra.peer.limits.Account;
import zabra.peer.limits.MemoryBudget;
import zabra.peer.limits.MemoryKind;
import zabra.peer.limits.MemoryLimits;

/** A mailbox, and an event loop that looks into it only when it is woken. */
public final class EventLoop {
    private final AtomicInteger wakeUps = new AtomicInteger();
    private final Account events =
            new MemoryBudget(MemoryLimits.ofHeap(64 << 20)).of(MemoryKind.EVENTS);

    public final Mailbox mailbox =
            new Mailbox(wakeUps::incrementAndGet, events.new Part(), events, null);

    /** Returns where the loop would sleep. */
    public void run() {
        while (wakeUps.get() > 0) {
            wakeUps.decrementAndGet();
            mailbox.onWakeUp();
        }
    }
}
