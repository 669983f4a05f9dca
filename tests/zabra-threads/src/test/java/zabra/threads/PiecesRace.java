package zabra.threads;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import zabra.peer.limits.Account;
import zabra.peer.limits.MemoryBudget;
import zabra.peer.limits.MemoryKind;
import zabra.peer.limits.MemoryLimits;
import zabra.peer.output.SharedPieces;

/** One thread releases a piece while two make equal ones. They share one, which is charged once. */
final class PiecesRace implements Race {
    private static final int BYTES = 1_000;

    private final Account account =
            new MemoryBudget(MemoryLimits.ofHeap(64 << 20)).of(MemoryKind.REPLIES);
    private final SharedPieces pieces = new SharedPieces(account, 0);
    private final SharedPieces.Piece old = cut();
    private SharedPieces.Piece first;
    private SharedPieces.Piece second;

    private SharedPieces.Piece cut() {
        List<SharedPieces.Piece> made = new ArrayList<>();
        pieces.cut(new byte[BYTES], 0, BYTES, made::add);
        return made.getFirst();
    }

    @Override
    public List<Class<?>> classes() {
        return List.of(SharedPieces.class);
    }

    @Override
    public List<Runnable> threads() {
        return List.of(
                () -> {
                    old.release();
                    first = cut();
                },
                () -> second = cut());
    }

    @Override
    public void check() {
        assertThat(first).isSameAs(second);
        assertThat(account.used()).isBetween((long) BYTES, 2L * BYTES);
        first.release();
        second.release();
        assertThat(account.used()).isZero();
    }
}
