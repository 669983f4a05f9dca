package zabra.server.console;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import zabra.json.JsonObject;
import zabra.peer.load.Accounting;
import zabra.protocol.ErrorCode;
import zabra.protocol.JuteReader;
import zabra.protocol.JuteWriter;
import zabra.protocol.MultiHeader;
import zabra.protocol.OpCode;
import zabra.protocol.Paths;
import zabra.protocol.Printable;

/** Deletes a subtree in steps, with requests in the user's session. Thread-safe. */
record SubtreeDelete(TreeBrowser browser) {
    /**
     * Deletes the next znodes, and the top last. The page repeats the call until it is done. The
     * first call checks the whole subtree, so that a delete that cannot finish does not begin.
     */
    JsonObject step(UserSession user, ApiRequest request) throws ApiException {
        String top = request.path();
        if (top.equals(Paths.ROOT) || Paths.isIn(top, "/zookeeper")) {
            throw ApiException.invalid(
                    "The console does not delete the root, or subtrees of /zookeeper.");
        }
        ConfirmedZnodes confirmed = browser.confirmedAt(request.zxid("counted"));
        if (!request.has("continued")) {
            browser.checkDelete(top, user.identities(), confirmed);
        }
        List<String> batch = browser.nextToDelete(top, user.identities(), confirmed);
        // After the listing, so that the check covers it.
        int version = TreeApi.versionIfUnchanged(user, top, request.text("mzxid"));
        Set<String> counted = new HashSet<>();
        List<Consumer<JuteWriter>> deletes = new ArrayList<>();
        for (String path : batch) {
            if (confirmed.check(path) && !path.equals(top)) {
                counted.add(path);
            }
            deletes.add(out -> out.writeString(path).writeInt(path.equals(top) ? version : -1));
        }
        List<String> gone =
                deleteInMulti(user, batch, deletes) ? batch : deleteEach(user, batch, deletes);
        return new JsonObject()
                .put("deleted", gone.stream().filter(counted::contains).count())
                .put("done", gone.contains(top));
    }

    /** Returns false if it has deleted nothing, because other clients have changed the subtree. */
    private static boolean deleteInMulti(
            UserSession user, List<String> paths, List<Consumer<JuteWriter>> deletes)
            throws ApiException {
        JuteReader results =
                user.request(
                        OpCode.MULTI,
                        out -> {
                            for (Consumer<JuteWriter> delete : deletes) {
                                new MultiHeader(OpCode.DELETE.code(), false, -1).write(out);
                                delete.accept(out);
                            }
                            MultiHeader.END.write(out);
                        });
        for (String path : paths) {
            ErrorCode error =
                    MultiHeader.read(results).type() == OpCode.ERROR.code()
                            ? ErrorCode.of(results.readInt())
                            : ErrorCode.OK;
            if (error != ErrorCode.OK) {
                checkPassing(path, error);
                return false;
            }
        }
        return true;
    }

    /** One busy lock could fail each multi. Returns the znodes that are gone. */
    private static List<String> deleteEach(
            UserSession user, List<String> paths, List<Consumer<JuteWriter>> deletes)
            throws ApiException {
        List<UserSession.Reply> replies = user.requestAll(OpCode.DELETE, deletes);
        List<String> gone = new ArrayList<>();
        for (int i = 0; i < paths.size(); i++) {
            ErrorCode error = replies.get(i).error();
            checkPassing(paths.get(i), error);
            if (error != ErrorCode.NOTEMPTY) {
                gone.add(paths.get(i));
            }
        }
        return gone;
    }

    /** A released lock is gone already, and the next step sees a new one. */
    private static void checkPassing(String path, ErrorCode error) throws ApiException {
        if (error != ErrorCode.OK && error != ErrorCode.NONODE && error != ErrorCode.NOTEMPTY) {
            throw new ApiException(
                    409,
                    error.name(),
                    "The delete stopped at "
                            + Printable.line(Accounting.cut(path))
                            + ". "
                            + ApiException.of(error).getMessage());
        }
    }
}
