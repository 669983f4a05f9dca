package zabra.server.config;

import static zabra.server.config.ConfigKey.Trait.PROTECTS;
import static zabra.server.config.ConfigKey.Trait.SECRET;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import zabra.network.tls.StoreOptions;
import zabra.network.tls.StoreType;
import zabra.server.config.ConfigKey.Applied;
import zabra.server.config.ConfigKey.Names;

/** The four keys of a key store or trust store. */
record StoreKeys(
        Applied<Path> location,
        Applied<String> password,
        Applied<Path> passwordFile,
        Applied<StoreType> type) {
    private static final Values<StoreType> TYPES =
            Values.oneOf(StoreType.values(), "JKS, PKCS12, PEM or BCFKS");

    /** Declares the keys under a prefix. They share one row of the reference. */
    static StoreKeys declare(
            KeyGroup group,
            String prefix,
            Function<String, Names> names,
            Proof proof,
            String shownDefault,
            String meaning) {
        return new StoreKeys(
                group.key(names.apply(prefix + "location"), Values.file(), null)
                        .with(PROTECTS)
                        .showsDefault(shownDefault)
                        .provedBy(proof)
                        .means(meaning),
                group.key(names.apply(prefix + "password"), Values.text(), "")
                        .with(PROTECTS)
                        .with(SECRET)
                        .provedBy(proof)
                        .means(meaning),
                group.key(names.apply(prefix + "passwordPath"), Values.file(), null)
                        .with(PROTECTS)
                        .provedBy(proof)
                        .means(meaning),
                group.key(names.apply(prefix + "type"), TYPES, null)
                        .with(PROTECTS)
                        .provedBy(proof)
                        .means(meaning));
    }

    /** The configured store; empty without a location. */
    Optional<StoreOptions> options(Settings settings) {
        return Optional.ofNullable(settings.get(location))
                .map(file ->
                        new StoreOptions(
                                location.names().key(),
                                file,
                                Optional.empty(),
                                Optional.ofNullable(settings.get(type)),
                                settings.get(password),
                                Optional.ofNullable(settings.get(passwordFile))));
    }
}
