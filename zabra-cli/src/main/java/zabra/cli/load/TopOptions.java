package zabra.cli.load;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;
import zabra.admin.reports.LoadQuery;
import zabra.admin.survey.EnsembleLoad;
import zabra.admin.survey.Result;
import zabra.cli.history.PathConverter;
import zabra.protocol.Paths;
import zabra.tools.connect.AdminClient;
import zabra.tools.load.LoadText;
import zabra.tools.load.View;

/** What {@code zabra top} shows. Keys change it in the live view. */
final class TopOptions {
    @Option(
            names = "--view",
            paramLabel = "VIEW",
            description =
                    "One of load, clients, paths, subtrees, slow, ended, timeline, limits or"
                            + " capacity (load).")
    View view = View.LOAD;

    @Option(names = "--recent", description = "The last five minutes, instead of five seconds.")
    boolean recent;

    @Option(names = "--by-bytes", description = "Sort by bytes, instead of requests.")
    boolean byBytes;

    @ArgGroup private Filter filter = new Filter();

    static final class Filter {
        @Option(
                names = "--session",
                paramLabel = "ID",
                converter = AdminCommand.SessionId.class,
                description = "Only the load of this session.")
        String session;

        @Option(
                names = "--identity",
                paramLabel = "SCHEME:NAME",
                converter = AdminCommand.IdentityName.class,
                description = "Only the load of this identity, such as sasl:bob or ip:10.0.0.7.")
        String identity;

        @Option(
                names = "--path",
                paramLabel = "PATH",
                converter = PathConverter.class,
                description = "Only the load in this subtree.")
        String path;
    }

    /** Asks the servers for the view, or for all views. */
    Result<EnsembleLoad> read(AdminClient servers, boolean all)
            throws IOException, InterruptedException {
        return EnsembleLoad.read(servers, query(), all || view == View.SUBTREES);
    }

    LoadQuery query() {
        if (filter.session != null) {
            return new LoadQuery(recent, LoadQuery.Filter.SESSION, filter.session);
        }
        if (filter.identity != null) {
            return new LoadQuery(recent, LoadQuery.Filter.IDENTITY, filter.identity);
        }
        return filter.path == null || filter.path.equals(Paths.ROOT)
                ? LoadQuery.all(recent)
                : new LoadQuery(recent, LoadQuery.Filter.PATH, filter.path);
    }

    List<String> lines(Result<EnsembleLoad> result, int rowsMax) {
        List<String> tables = new LoadText(rowsMax, byBytes).view(result, view);
        String summary = LoadText.summary(result.report().traffic());
        return Stream.concat(Stream.of(summary, ""), tables.stream()).toList();
    }
}
