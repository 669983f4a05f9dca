package zabra.peer;

import java.util.List;
import java.util.stream.IntStream;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.tree.acl.AuthProvider;
import zabra.tree.acl.Authentication;

/** A scheme whose work moves the test's clock: a login, or a check of {@link #ACL}, takes 1 ms. */
final class SlowScheme implements AuthProvider {
    static final String NAME = "slow";
    private static final int ENTRIES = 1000;

    /** Only its last entry admits a client that has logged in. */
    static final List<Acl> ACL =
            IntStream.rangeClosed(1, ENTRIES)
                    .mapToObj(number -> new Acl(Acl.ALL, new Id(NAME, "" + number)))
                    .toList();

    private final Runnable passMillisecond;

    SlowScheme(Runnable passMillisecond) {
        this.passMillisecond = passMillisecond;
    }

    @Override
    public String scheme() {
        return NAME;
    }

    @Override
    public Authentication authenticate(byte[] auth, String remoteAddress) {
        passMillisecond.run();
        return new Authentication.Accepted(List.of(ACL.getLast().id()));
    }

    @Override
    public boolean isValid(String id) {
        return true;
    }

    @Override
    public boolean matches(String id, String aclId) {
        if (id.equals(aclId)) {
            passMillisecond.run();
        }
        return id.equals(aclId);
    }

    @Override
    public boolean isAuthenticating() {
        return true;
    }
}
