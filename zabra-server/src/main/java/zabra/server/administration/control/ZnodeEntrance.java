package zabra.server.administration.control;

import java.util.Optional;
import java.util.function.Consumer;
import zabra.admin.operations.AdminException;
import zabra.admin.operations.AdminException.Kind;
import zabra.admin.operations.Call;
import zabra.admin.operations.Envelope;
import zabra.admin.operations.RelayPath;
import zabra.admin.reports.AccessReports;
import zabra.json.JsonObject;
import zabra.json.JsonRecords;
import zabra.network.threads.Work;
import zabra.peer.port.AdminRequests;
import zabra.protocol.ErrorCode;
import zabra.protocol.OpCode;
import zabra.protocol.Paths;

/** Translates the reads and deletes of paths below {@code /zookeeper/zabra}. Thread-safe. */
public record ZnodeEntrance(Dispatcher dispatcher) implements AdminRequests {

    @Override
    public void handle(AdminRequests.Request request, Consumer<AdminRequests.Answer> answer) {
        Work.REPORT.execute(() -> {
            AdminRequests.Answer result = AdminRequests.Answer.of(ErrorCode.SYSTEMERROR);
            try {
                result = answer(request);
            } finally {
                answer.accept(result);
            }
        });
    }

    private AdminRequests.Answer answer(AdminRequests.Request request) {
        boolean delete = request.op() == OpCode.DELETE;
        Caller caller =
                new Caller(
                        Caller.Origin.USER,
                        request.identities(),
                        request.sessionId(),
                        request.remoteAddress());
        Optional<RelayPath.Target> target = RelayPath.parse(request.path());
        Envelope.Work work =
                () ->
                        target.isEmpty()
                                ? dispatcher.run(caller, Call.parse(delete, request.path()))
                                : dispatcher.runOn(
                                        target.get().sid(),
                                        caller,
                                        Call.parse(delete, target.get().path()));
        try {
            if (delete) {
                Record _ = work.run();
                return AdminRequests.Answer.of(ErrorCode.OK);
            }
            JsonObject json =
                    target.isEmpty()
                            ? JsonRecords.write(work.run())
                            : relayed(target.get().form(), work);
            return new AdminRequests.Answer(ErrorCode.OK, json.toString());
        } catch (AdminException e) {
            boolean unknownAccessReport =
                    !delete
                            && e.kind() == Kind.UNSUPPORTED
                            && Paths.isIn(request.path(), AccessReports.PATH);
            return AdminRequests.Answer.of(
                    unknownAccessReport ? ErrorCode.BADARGUMENTS : e.kind().error());
        }
    }

    private static JsonObject relayed(RelayPath form, Envelope.Work work) throws AdminException {
        try {
            return form == RelayPath.ANY ? Envelope.of(work) : JsonRecords.write(work.run());
        } catch (AdminException e) {
            if (form == RelayPath.FACTS) {
                throw new AdminException(Kind.NOT_FOUND, e.getMessage(), e);
            }
            return new JsonObject().put(RelayPath.FAILURE, e.getMessage());
        }
    }
}
