package zabra.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolver.LookupPolicy;
import java.net.spi.InetAddressResolverProvider;
import java.time.Duration;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class LastAnswersTest {
    private static final Duration NEVER_SLOW = Duration.ofDays(1);
    private static final String TTL = "networkaddress.cache.ttl";
    private static final String NEGATIVE_TTL = "networkaddress.cache.negative.ttl";

    /** An address or a name; or a failure, which has a colon. */
    private volatile CompletableFuture<String> reply;

    private final InetAddressResolver dns =
            new InetAddressResolver() {
                @Override
                public Stream<InetAddress> lookupByName(String host, LookupPolicy policy)
                        throws UnknownHostException {
                    return Stream.of(InetAddress.ofLiteral(lookupByAddress(null)));
                }

                @Override
                public String lookupByAddress(byte[] address) throws UnknownHostException {
                    String text = reply.join();
                    if (text.contains(":")) {
                        throw new UnknownHostException(text);
                    }
                    return text;
                }
            };

    private static String address(InetAddressResolver resolver) throws UnknownHostException {
        return resolver.lookupByName("zk1", LookupPolicy.of(LookupPolicy.IPV4))
                .toList()
                .getFirst()
                .getHostAddress();
    }

    private String address(InetAddressResolver resolver, String answer)
            throws UnknownHostException {
        reply = CompletableFuture.completedFuture(answer);
        return address(resolver);
    }

    @Test
    void aQuickDnsIsAskedEachTime() throws Exception {
        LastAnswers resolver = new LastAnswers(dns, NEVER_SLOW);
        assertThat(address(resolver, "10.0.0.1")).isEqualTo("10.0.0.1");
        assertThat(address(resolver, "10.0.0.2")).isEqualTo("10.0.0.2");
    }

    @Test
    void nobodyWaitsForASlowDnsTwiceAndItsLateAnswerIsKept() throws Exception {
        LastAnswers resolver = new LastAnswers(dns, Duration.ZERO);
        address(resolver, "10.0.0.1");
        CompletableFuture<String> late = new CompletableFuture<>();
        reply = late;
        assertThat(address(resolver)).isEqualTo("10.0.0.1");
        late.complete("10.0.0.2");
        while (!address(resolver).equals("10.0.0.2")) {
            Thread.onSpinWait();
        }
    }

    @Test
    void theNameOfAnAddressIsKeptToo() throws Exception {
        LastAnswers resolver = new LastAnswers(dns, Duration.ZERO);
        byte[] address = {10, 0, 0, 1};
        reply = CompletableFuture.completedFuture("host1");
        resolver.lookupByAddress(address);
        reply = new CompletableFuture<>();
        assertThat(resolver.lookupByAddress(address)).isEqualTo("host1");
        reply.complete("host1");
    }

    @Test
    void anAddressOutlivesAFailureOfDnsButNotItsName() throws Exception {
        LastAnswers resolver = new LastAnswers(dns, NEVER_SLOW);
        String down = "zk1: Temporary failure in name resolution";
        address(resolver, "10.0.0.1");
        assertThat(address(resolver, down)).isEqualTo("10.0.0.1");
        assertThatThrownBy(() -> address(resolver, "zk1: Name or service not known"))
                .isInstanceOf(UnknownHostException.class);
        assertThatThrownBy(() -> address(resolver, down)).hasMessage(down);
    }

    @Test
    void aServerKeepsAnswersAlthoughAnAgentHasLookedANameUpBefore() throws Exception {
        AtomicBoolean isServer = new AtomicBoolean();
        InetAddressResolver resolver = new DnsCache.Resolver(dns, isServer::get);
        String down = "zk1: Temporary failure in name resolution";
        address(resolver, "10.0.0.1");
        assertThatThrownBy(() -> address(resolver, down)).hasMessage(down);
        isServer.set(true);
        address(resolver, "10.0.0.1");
        assertThat(address(resolver, down)).isEqualTo("10.0.0.1");
    }

    @Test
    void theJdkFindsTheResolver() {
        assertThat(ServiceLoader.load(InetAddressResolverProvider.class).findFirst())
                .containsInstanceOf(DnsCache.class);
    }

    @Test
    void theCacheOfTheJvmIsOffUnlessTheOperatorSetsIt() {
        assertThat(DnsCache.settings(Map.of(NEGATIVE_TTL, "10")::get, _ -> null))
                .isEqualTo(Map.of(TTL, "0", NEGATIVE_TTL, "0"));
        assertThat(DnsCache.settings(Map.of(TTL, "60", NEGATIVE_TTL, "5")::get, _ -> null))
                .isEmpty();
        assertThat(DnsCache.settings(Map.of(NEGATIVE_TTL, "10")::get, _ -> "7"))
                .isEqualTo(Map.of(NEGATIVE_TTL, "7"));
    }
}
