package zabra.admin.operations;

import zabra.admin.operations.AdminException.Kind;
import zabra.admin.operations.Operation.Trait;
import zabra.json.JsonReader;
import zabra.json.JsonRecords;
import zabra.protocol.Paths;

/** An operation with the text of its {@link Arguments}. */
public record Call<R extends Record>(Operation<?, R> operation, String arguments) {

    /** A silent server delays a look by this much. */
    public static final int LOOK_MILLIS = 3_000;

    private static final int FACTS_MILLIS = 2_000;

    /** Longer than a move of the leader may take, and shorter than the session of a command. */
    private static final int CHANGE_MILLIS = 18_000;

    /** Finds the operation of a path below {@code /zookeeper/zabra}. */
    public static Call<?> parse(boolean delete, String path) throws AdminException {
        for (Operation<?, ?> operation : Operations.all()) {
            if (operation.has(Trait.BY_DELETE) == delete && Paths.isIn(path, operation.path())) {
                return new Call<>(operation, path.substring(operation.path().length()));
            }
        }
        throw AdminException.unknownOperation();
    }

    public String path() {
        return operation.path() + arguments;
    }

    public boolean isDelete() {
        return operation.has(Trait.BY_DELETE);
    }

    public boolean onlyLooks() {
        return operation.effect() instanceof Effect.Looks;
    }

    /** How long a caller waits for the member that runs the operation. */
    public int timeoutMillis() {
        if (!onlyLooks()
                || operation.has(Trait.NEEDS_QUORUM)
                || operation.has(Trait.ASKS_MEMBERS)) {
            return CHANGE_MILLIS;
        }
        if (operation.has(Trait.CONNECTS)) {
            return 2 * LOOK_MILLIS;
        }
        return operation.equals(Operations.FACTS) ? FACTS_MILLIS : LOOK_MILLIS;
    }

    /** Converts a result of {@link JsonReader} to the reply. */
    public R read(Object json) throws AdminException {
        try {
            return JsonRecords.read(operation.reply(), json);
        } catch (IllegalArgumentException e) {
            throw new AdminException(Kind.FAILED, "its reply cannot be read: " + e.getMessage(), e);
        }
    }

    /** Servers answer NoNode both for a missing session and for an operation that they lack. */
    public AdminException explain(AdminException failure) {
        return failure.kind() == Kind.NOT_FOUND && !operation.has(Trait.MAY_FIND_NOTHING)
                ? new AdminException(
                        Kind.UNSUPPORTED,
                        "that server does not have this operation. Update it to this release of"
                                + " Zabra",
                        failure.getCause())
                : failure;
    }
}
