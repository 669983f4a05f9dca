package zabra.cli.terminal;

import java.io.IOException;
import java.io.UncheckedIOException;
import zabra.admin.operations.AdminException;
import zabra.client.ClientException;
import zabra.json.JsonObject;
import zabra.protocol.ErrorCode;
import zabra.protocol.Paths;
import zabra.storage.FailureText;
import zabra.storage.StorageException;
import zabra.tools.subtree.LongChildList;

/**
 * Why a command has failed, without a stack trace. Its JSON has the same fields as the shell's.
 *
 * @param error the kind of failure, for programs: see docs/commands.md
 * @param path the znode of a refused request, or null
 */
public record Failure(String error, String path, String message) {
    /** The command could not do its work. */
    public static Failure failed(String message) {
        return new Failure("FAILED", null, message);
    }

    /** The arguments or the configuration are wrong. */
    public static Failure invalid(String message) {
        return new Failure("INVALID", null, message);
    }

    /** An exception that no command expects counts as a bug. */
    public static Failure of(Throwable thrown) {
        return switch (thrown) {
            case UncheckedIOException e -> of(e.getCause());
            case ClientException e -> refused(e, FailureText.of(e));
            case IOException e when e.getCause() instanceof ClientException cause ->
                    refused(cause, text(e));
            case IOException e
                    when e.getCause() instanceof AdminException cause
                            && cause.kind() == AdminException.Kind.NO_QUORUM ->
                    new Failure(ErrorCode.CONNECTIONLOSS.name(), Paths.ROOT, text(e));
            case IOException e -> failed(text(e));
            case StorageException e -> failed(FailureText.of(e));
            default -> new Failure("INTERNAL", null, thrown.toString());
        };
    }

    private static Failure refused(ClientException refusal, String text) {
        return new Failure(refusal.code().name(), refusal.path(), text + advice(refusal));
    }

    private static String advice(ClientException refusal) {
        String forList = LongChildList.advice(refusal);
        if (!forList.isEmpty()) {
            return forList;
        }
        return switch (refusal.code()) {
            case SESSIONCLOSEDREQUIRESASLAUTH ->
                    ". For SASL, set java.security.auth.login.config=JAAS_FILE in the file of"
                            + " --client-configuration, or with -D in CLIENT_JVMFLAGS. If the"
                            + " server accepts digest logins, use --auth-file";
            case AUTHFAILED ->
                    ". Check the login: --auth and --auth-file take digest:USER:PASSWORD, and SASL"
                            + " takes its user and password from the JAAS file";
            case BADARGUMENTS ->
                    refusal.path() == null || Paths.isValid(refusal.path())
                            ? ""
                            : ". A path looks like /app/config, with a slash at its start and none"
                                    + " at its end";
            case SYSTEMERROR ->
                    ". The server may lack memory, or have reached a limit. See zabra top"
                            + " --view capacity and zabra limit list";
            default -> "";
        };
    }

    public JsonObject json() {
        JsonObject json = new JsonObject().put("error", error);
        if (path != null) {
            json.put("path", path);
        }
        return json.put("message", message);
    }

    /** What went wrong with a file or a connection, in words. */
    public static String text(IOException failure) {
        return FailureText.of(failure);
    }
}
