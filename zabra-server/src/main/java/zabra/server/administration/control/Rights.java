package zabra.server.administration.control;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import zabra.admin.operations.AdminException;
import zabra.admin.operations.AdminException.Kind;
import zabra.admin.operations.OwnWord;
import zabra.admin.operations.Right;
import zabra.protocol.Id;
import zabra.server.config.AuthConfig;
import zabra.server.config.ServerConfig;

/**
 * Decides who has a {@link Right} on this server. It counts no refusal. Thread-safe.
 *
 * @param readers who may read {@code /zookeeper/config}
 */
public record Rights(
        Supplier<ServerConfig> config,
        Predicate<List<Id>> administrators,
        Predicate<List<Id>> readers) {

    public boolean has(Caller caller, Right right) {
        return switch (right) {
            case ANYBODY -> true;
            case THIS_MACHINE -> caller.origin() == Caller.Origin.WORD_FROM_THIS_MACHINE;
            case CLIENT -> hasRequiredLogin(caller);
            case MONITOR ->
                    isTrustedMonitor(caller)
                            || (hasRequiredLogin(caller)
                                    && (administrators.test(caller.identities())
                                            || readers.test(caller.identities())));
            case RULES_ADMINISTRATOR -> administrators.test(caller.identities());
            case ADMINISTRATOR ->
                    hasRequiredLogin(caller)
                            && administrators.test(caller.identities())
                            && (config.get().monitor().localAccess() || !caller.isLocalUser());
            case SERVER_USER -> caller.isLocalUser() && config.get().monitor().localAccess();
        };
    }

    private boolean hasRequiredLogin(Caller caller) {
        AuthConfig auth = config.get().auth();
        return !auth.enforceEnabled()
                || caller.isLocalUser()
                || caller.identities().stream()
                        .anyMatch(id -> auth.enforceSchemes().contains(id.scheme()));
    }

    private boolean isTrustedMonitor(Caller caller) {
        return switch (caller.origin()) {
            case MEMBER -> true;
            case WORD, WORD_FROM_THIS_MACHINE -> config.get().words().allows(OwnWord.SAFE.text());
            case USER -> false;
        };
    }

    void check(Caller caller, Right right) throws AdminException {
        if (has(caller, right)) {
            return;
        }
        if (!hasRequiredLogin(caller)) {
            throw new AdminException(Kind.NO_LOGIN, "it requires a login");
        }
        throw new AdminException(
                Kind.NOT_ALLOWED,
                right == Right.ADMINISTRATOR && caller.isLocalUser()
                        ? "it has local.access=false. Add the login of an administrator"
                        : "you are not "
                                + (right == Right.RULES_ADMINISTRATOR ? Right.ADMINISTRATOR : right)
                                        .holder()
                                + " there");
    }
}
