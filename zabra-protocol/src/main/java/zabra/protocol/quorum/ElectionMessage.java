package zabra.protocol.quorum;

/** A frame on an election connection, after the {@link InitialMessage}. */
public sealed interface ElectionMessage permits Notification, LeaseMessage {}
