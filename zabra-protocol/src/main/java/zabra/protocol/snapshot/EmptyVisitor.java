package zabra.protocol.snapshot;

import java.util.List;
import zabra.protocol.Acl;

/** A visitor that does nothing. Use it to verify a snapshot, or extend it to read a part. */
public class EmptyVisitor implements StateVisitor {
    @Override
    public void begin(int sessionCount, int aclCount) {}

    @Override
    public void session(long sessionId, int timeoutMillis) {}

    @Override
    public void acl(long key, List<Acl> acl) {}

    @Override
    public void znode(ZnodeRecord record) {}

    @Override
    public void end() {}
}
