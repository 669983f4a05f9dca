package zabra.server.config;

import static zabra.server.config.ConfigKey.Trait.LOWERS_PROTECTION;
import static zabra.server.config.ConfigKey.Trait.PROTECTS;
import static zabra.server.config.ConfigKey.Trait.SECRET;
import static zabra.server.config.Proof.CLIENTS;
import static zabra.server.config.Proof.NONE;
import static zabra.server.config.Proof.START;
import static zabra.server.config.Values.alternativeNames;
import static zabra.server.config.Values.digestAlgorithm;
import static zabra.server.config.Values.exactlyYesOrNo;
import static zabra.server.config.Values.identities;
import static zabra.server.config.Values.list;
import static zabra.server.config.Values.matching;
import static zabra.server.config.Values.onlyTrue;
import static zabra.server.config.Values.trueOrFalse;

import java.util.List;
import zabra.protocol.Id;
import zabra.server.config.ConfigKey.Applied;

/** The keys of ACLs and authentication schemes. */
final class AccessKeys {
    static final KeyGroup KEYS = new KeyGroup("Access control");

    static final Applied<Boolean> SKIP_ACL =
            KEYS.prefixed("skipACL", exactlyYesOrNo(false, "ACLs stay in force"), false)
                    .with(LOWERS_PROTECTION)
                    .provedBy(START)
                    .onlyTo(Direction.MORE)
                    .means(
                            "`yes`: ACLs are not checked for clients. The admin server still checks"
                                    + " permissions");
    static final Applied<String> SUPER_DIGEST =
            KEYS.prefixed(
                            "DigestAuthenticationProvider.superDigest",
                            matching("[^:]+:.+", "user:base64(digest(user:password))"),
                            "")
                    .with(SECRET)
                    .with(LOWERS_PROTECTION)
                    .live()
                    .provedBy(START)
                    .onlyTo(Direction.MORE)
                    .means(
                            "the super user, who passes all checks:"
                                    + " `super:base64(sha1(super:password))`");
    static final Applied<Boolean> DIGEST_SCHEME =
            KEYS.prefixed("DigestAuthenticationProvider.enabled", onlyTrue(), true)
                    .with(PROTECTS)
                    .provedBy(START)
                    .onlyTo(Direction.MORE)
                    .means("the scheme `digest` is available");
    static final Applied<String> DIGEST_ALGORITHM =
            KEYS.prefixed("DigestAuthenticationProvider.digestAlg", digestAlgorithm(), "SHA1")
                    .provedBy(NONE)
                    .means("its hash function");
    static final Applied<List<String>> ENSEMBLE_NAMES =
            KEYS.prefixed("ensembleAuthName", list("names, separated by commas"), List.of())
                    .provedBy(NONE)
                    .means("names that the scheme `ensemble` accepts");
    static final Applied<Boolean> ENFORCE_AUTH =
            KEYS.prefixed("enforce.auth.enabled", onlyTrue(), false)
                    .with(PROTECTS)
                    .live()
                    .provedBy(CLIENTS)
                    .means("only authenticated clients are served");
    static final Applied<List<String>> ENFORCE_SCHEMES =
            KEYS.prefixed("enforce.auth.schemes", list("schemes, separated by commas"), List.of())
                    .with(PROTECTS)
                    .live()
                    .provedBy(CLIENTS)
                    .means("the schemes that count for this");
    static final Applied<String> ALT_NAME_PATTERN =
            KEYS.own("tls.identityPattern", alternativeNames(), "")
                    .provedBy(START)
                    .onlyTo(Direction.MORE)
                    .means(
                            "the [alternative names](access.md#certificates-without-a-subject) of a"
                                    + " client's certificate that become `san` identities");
    static final Applied<List<Id>> LOAD_ADMINISTRATORS =
            KEYS.own("load.administrators", identities(), List.of())
                    .live()
                    .provedBy(START)
                    .means(
                            "the [administrators](rights.md#administrators): identities as in an"
                                    + " ACL, separated by semicolons");
    static final Applied<Boolean> LOCAL_ACCESS =
            KEYS.own("local.access", trueOrFalse(), true)
                    .with(PROTECTS)
                    .provedBy(START)
                    .means(
                            "the system user who runs the server can [act as the super"
                                + " user](rights.md#local-access) on its machine, and the users of"
                                + " other members can administer it");

    private AccessKeys() {}
}
