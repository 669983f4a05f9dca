package zabra.admin.review;

import java.io.IOException;
import zabra.admin.reports.AccessReports;

/** The tree as the servers have it now. */
public interface ZnodeTree {
    /** A znode that does not exist has no children. */
    AccessReports.Children children(String path) throws IOException;
}
