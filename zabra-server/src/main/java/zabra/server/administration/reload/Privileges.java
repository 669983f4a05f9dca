package zabra.server.administration.reload;

import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import zabra.protocol.Id;
import zabra.server.config.ServerConfig;
import zabra.server.config.SuperUsers;
import zabra.tree.acl.SaslAuthProvider;

/**
 * Says whether identities have more rights than an ordinary client.
 *
 * @param administrators matches the super user, and the identities in a {@code load.administrators}
 */
public record Privileges(Function<List<Id>, Predicate<List<Id>>> administrators) {
    /** This user matches every {@code sasl} entry of an ACL. */
    private static final Id EVERY_SASL_USER =
            new Id(SaslAuthProvider.SCHEME, SaslAuthProvider.SUPER_USER);

    boolean has(ServerConfig config, List<Id> identities) {
        return identities.contains(EVERY_SASL_USER)
                || administrators.apply(config.monitor().administrators()).test(identities);
    }

    /**
     * Whether a privilege of a client has lost its source, whatever others the client has.
     *
     * @param lapsed those of its identities that it could not prove again
     */
    boolean hasOutlived(ServerConfig config, List<Id> identities, Collection<Id> lapsed) {
        List<Id> left = identities.stream().filter(id -> !lapsed.contains(id)).toList();
        return SuperUsers.of(config.auth()).hasRemoved(left)
                || lapsed.contains(EVERY_SASL_USER)
                // If everybody is an administrator, no identity is the source of that right.
                || (has(config, List.copyOf(lapsed)) && !has(config, List.of()));
    }
}
