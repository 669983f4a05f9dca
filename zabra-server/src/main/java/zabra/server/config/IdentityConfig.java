package zabra.server.config;

import java.util.OptionalLong;

/**
 * The expected owner of the data directory. It is compared with the stored owner, because a wrongly
 * mounted volume would give this server another server's votes.
 *
 * @param cluster the name of the ensemble ({@code cluster.name}); empty if not set
 * @param member the server id from its name; empty if {@code myid} supplies it
 * @param memberName that name ({@code member.name}); empty for none
 */
public record IdentityConfig(String cluster, OptionalLong member, String memberName) {
    public static final IdentityConfig DEFAULT = new IdentityConfig("", OptionalLong.empty(), "");
}
