package zabra.server.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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
            Values.choice(
                    Map.of(
                            "jks",
                            StoreType.JKS,
                            "pkcs12",
                            StoreType.PKCS12,
                            "pem",
                            StoreType.PEM,
                            "bcfks",
                            StoreType.BCFKS),
                    "JKS, PKCS12, PEM or BCFKS");

    /** Declares the keys under a prefix, and adds them to {@code all}. */
    static StoreKeys declare(String prefix, Function<String, Names> names, List<Applied<?>> all) {
        StoreKeys keys =
                new StoreKeys(
                        new Applied<>(names.apply(prefix + "location"), Values.file(), null, false),
                        new Applied<>(names.apply(prefix + "password"), Values.text(), "", true),
                        new Applied<>(
                                names.apply(prefix + "passwordPath"), Values.file(), null, false),
                        new Applied<>(names.apply(prefix + "type"), TYPES, null, false));
        all.addAll(List.of(keys.location, keys.password, keys.passwordFile, keys.type));
        return keys;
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
