package zabra.client;

import java.util.List;
import org.jspecify.annotations.Nullable;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;

/** A multi of which nothing was done, because one of its operations was refused. */
public final class MultiException extends ClientException {
    private static final long serialVersionUID = 1L;

    private final int index;

    private MultiException(ErrorCode code, @Nullable String path, int index, String message) {
        super(OpCode.MULTI, code, path, message, false);
        this.index = index;
    }

    static MultiException of(List<Integer> errors, List<Operation> operations) {
        int index = 0;
        while (index < errors.size() - 1 && errors.get(index) == 0) {
            index++;
        }
        String path = index < operations.size() ? operations.get(index).path() : null;
        ClientException cause = refused(OpCode.MULTI, errors.get(index), path);
        return new MultiException(
                cause.code(), path, index, "operation " + (index + 1) + ": " + cause.getMessage());
    }

    /** Which operation was refused, from 0. */
    public int index() {
        return index;
    }
}
