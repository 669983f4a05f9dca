package zabra.network.tls;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The files of a port's TLS as they were at one moment. */
record TlsFiles(Stores incoming, Stores outgoing) {
    /**
     * The stores for one direction.
     *
     * @param trusted empty for the JVM's trust store
     */
    record Stores(StoreContent keys, Optional<StoreContent> trusted) {
        static Stores read(StoreOptions keys, Optional<StoreOptions> trusted) throws TlsException {
            return new Stores(
                    StoreContent.readWithKey(keys),
                    trusted.isPresent()
                            ? Optional.of(StoreContent.read(trusted.get()))
                            : Optional.empty());
        }

        boolean isSameAs(Stores other) {
            return keys.isSameAs(other.keys)
                    && trusted.isPresent() == other.trusted.isPresent()
                    && (trusted.isEmpty() || trusted.get().isSameAs(other.trusted.get()));
        }
    }

    static TlsFiles read(TlsOptions options) throws TlsException {
        return new TlsFiles(
                Stores.read(options.keys(), options.serverTrusted().or(options::trusted)),
                Stores.read(options.clientKeys().orElse(options.keys()), options.trusted()));
    }

    /** Names each block of a text file that does not count, and is no plain comment. */
    List<String> warnings() {
        return Stream.of(incoming, outgoing)
                .flatMap(each -> Stream.concat(Stream.of(each.keys), each.trusted.stream()))
                .flatMap(store -> store.warnings().stream())
                .distinct()
                .toList();
    }

    /** Whether the files of the same options have not changed. */
    boolean isSameAs(TlsFiles other) {
        return incoming.isSameAs(other.incoming) && outgoing.isSameAs(other.outgoing);
    }
}
