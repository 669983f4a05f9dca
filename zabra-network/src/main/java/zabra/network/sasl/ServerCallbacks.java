package zabra.network.sasl;

import java.util.Optional;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.sasl.AuthorizeCallback;
import javax.security.sasl.RealmCallback;

/** What a mechanism asks during one exchange: the password of a user, and who may log in. */
final class ServerCallbacks implements CallbackHandler {
    private final Passwords passwords;
    private String user;

    /** The client's last token. */
    private byte[] token = {};

    /** The password that the mechanism has got; null before, and with Kerberos. */
    private String tested;

    /** The name that the client has proved; null before. */
    private String proved;

    ServerCallbacks(Passwords passwords) {
        this.passwords = passwords;
    }

    String proved() {
        return proved;
    }

    Optional<String> password() {
        return Optional.ofNullable(tested);
    }

    /** The mechanism is about to evaluate this token. */
    void setToken(byte[] next) {
        token = next;
    }

    private String choosePassword() {
        String old = passwords.old().get(user);
        return old != null && new DigestResponse(token).isMadeWith(user, old)
                ? old
                : passwords.present().get(user);
    }

    @Override
    public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
        for (Callback callback : callbacks) {
            switch (callback) {
                case RealmCallback realm -> realm.setText(realm.getDefaultText());
                case NameCallback name -> {
                    user = name.getDefaultName();
                    name.setName(user);
                }
                case PasswordCallback password -> {
                    tested = user == null ? null : choosePassword();
                    if (tested != null) {
                        password.setPassword(tested.toCharArray());
                    }
                }
                case AuthorizeCallback authorize -> {
                    // Nobody may ask to act as another user.
                    proved = authorize.getAuthenticationID();
                    authorize.setAuthorized(proved.equals(authorize.getAuthorizationID()));
                    authorize.setAuthorizedID(proved);
                }
                default -> throw new UnsupportedCallbackException(callback);
            }
        }
    }
}
