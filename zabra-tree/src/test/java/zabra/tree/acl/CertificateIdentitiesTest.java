package zabra.tree.acl;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import zabra.protocol.Acl;
import zabra.protocol.Id;

class CertificateIdentitiesTest {
    private static final List<Acl> CREATOR = List.of(new Acl(Acl.ALL, new Id("auth", "")));

    private static List<Id> spiffe(String pattern, String name) {
        return new X509AuthProvider("", pattern)
                .identities(
                        new ClientCertificate(
                                "", List.of("DNS:" + name, "URI:spiffe://org/sa/" + name)));
    }

    private final Acls acls =
            new Acls(List.of(new X509AuthProvider("", ""), new SanAuthProvider()), false);

    @Test
    void anEmptySubjectGrantsNothing() {
        List<Id> solr = spiffe("", "solr");
        assertThat(solr).containsExactly(new Id("x509", ""));
        assertThat(acls.allows(List.of(new Acl(Acl.ALL, solr.getFirst())), Acl.READ, solr))
                .isFalse();
        assertThat(acls.normalize(CREATOR, solr)).isNull();
    }

    @Test
    void alternativeNamesTellSuchClientsApart() {
        List<Id> solr = spiffe("URI:spiffe://org/.*", "solr");
        List<Acl> acl = acls.normalize(CREATOR, solr);
        assertThat(acl).containsExactly(new Acl(Acl.ALL, new Id("san", "spiffe://org/sa/solr")));
        assertThat(acls.allows(acl, Acl.READ, solr)).isTrue();
        assertThat(acls.allows(acl, Acl.READ, spiffe("URI:spiffe://org/.*", "helix"))).isFalse();
    }

    @Test
    void thePatternMustMatchAWholeNameAndItsGroupIsTheIdentity() {
        assertThat(spiffe("URI:spiffe://org/sa/(.*)", "solr")).contains(new Id("san", "solr"));
        assertThat(spiffe("URI:spiffe://org", "solr")).hasSize(1);
        assertThat(spiffe("URI:spiffe://org/(x)?.*", "solr")).hasSize(1);
    }

    @Test
    void aSubjectStaysAnIdentity() {
        assertThat(
                        new X509AuthProvider("CN=root", "DNS:.*")
                                .identities(new ClientCertificate("CN=root", List.of("DNS:a"))))
                .containsExactly(Acls.SUPER, new Id("x509", "CN=root"), new Id("san", "a"));
    }

    private static List<Id> withSharedSubject(String pattern, String name) {
        return new X509AuthProvider("", pattern)
                .identities(new ClientCertificate("O=SPIRE,C=US", List.of(name)));
    }

    @Test
    void workloadsWithOneSubjectDoNotShareWhatTheyCreate() {
        for (String pattern : List.of("URI:spiffe://org/.*", "URI:.*/(.*)")) {
            List<Id> pay = withSharedSubject(pattern, "URI:spiffe://org/pay");
            List<Acl> acl = acls.normalize(CREATOR, pay);
            assertThat(acls.allows(acl, Acl.READ, pay)).isTrue();
            assertThat(
                            acls.allows(
                                    acl,
                                    Acl.READ,
                                    withSharedSubject(pattern, "URI:spiffe://org/shop")))
                    .isFalse();
        }
    }

    @Test
    void otherCreatorsKeepTheirSubject() {
        Acl subject = new Acl(Acl.ALL, new Id("x509", "O=SPIRE,C=US"));
        assertThat(acls.normalize(CREATOR, withSharedSubject("DNS:.*", "DNS:pay")))
                .contains(subject);
        assertThat(acls.normalize(CREATOR, withSharedSubject("", "URI:spiffe://org/pay")))
                .contains(subject);
    }
}
