package zabra.server.console;

import java.util.function.BooleanSupplier;
import zabra.tree.ZnodeView;

/** Lists children with the rights of one user. */
interface ChildSource {
    /** Visits children until there are enough. Returns false if it cannot read the parent. */
    boolean visit(String parent, ZnodeView.ChildVisitor visitor, BooleanSupplier enough);
}
