package zabra.network.tls;

import javax.net.ssl.SSLContext;

/**
 * The TLS of a client that outlives its certificates. A new context costs much more CPU time than a
 * look at the files, so only changed files get one. Thread-safe.
 */
public final class CurrentTls {
    private final TlsOptions options;
    private TlsFiles files;
    private SSLContext context;

    public CurrentTls(TlsOptions options) throws TlsException {
        this.options = options;
        files = TlsFiles.read(options);
        context = TlsContext.of(options, files).context();
    }

    /** The context for the files as they are now. */
    public synchronized SSLContext context() throws TlsException {
        TlsFiles now = TlsFiles.read(options);
        if (!now.isSameAs(files)) {
            context = TlsContext.of(options, now).context();
            files = now;
        }
        return context;
    }
}
