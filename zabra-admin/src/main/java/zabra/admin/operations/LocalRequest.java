package zabra.admin.operations;

import java.util.Optional;

/**
 * The JSON of a call at the local socket. The answer is an {@link Envelope}.
 *
 * @param server the member that runs the operation; empty for the local server
 */
public record LocalRequest(Optional<Long> server, boolean delete, String path) {}
