package zabra.network.sasl;

import java.util.Map;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.sasl.AuthorizeCallback;
import javax.security.sasl.RealmCallback;

/** What a mechanism asks during one exchange: the password of a user, and who may log in. */
final class ServerCallbacks implements CallbackHandler {
    private final Map<String, String> passwords;
    private String user;

    /** The name that the client has proved; null before. */
    private String proved;

    ServerCallbacks(Map<String, String> passwords) {
        this.passwords = passwords;
    }

    String proved() {
        return proved;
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
                    String known = user == null ? null : passwords.get(user);
                    if (known != null) {
                        password.setPassword(known.toCharArray());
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
