package zabra.admin.operations;

/** Whether an operation changes something. A client sends a change at most once. */
public sealed interface Effect {

    Effect LOOKS = new Looks();

    /** The operation writes nothing, not even a line of a log. */
    record Looks() implements Effect {}

    /** The server only remembers a fact. Such calls are too frequent for the audit log. */
    record Notes() implements Effect {}

    /** The audit log records the operation under this name. */
    record Changes(String auditName) implements Effect {}
}
