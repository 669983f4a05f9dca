package zabra.network.sasl;

import java.io.IOException;

/** Kerberos has refused a login. */
public final class KerberosRefusedException extends IOException {
    private static final long serialVersionUID = 1;

    KerberosRefusedException(String message, Throwable cause) {
        super(message, cause);
    }
}
