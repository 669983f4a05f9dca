package zabra.tools.s3;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.function.Consumer;

/**
 * How requests reach the store. Zabra 0.2.0 ignored {@code AWS_DEFAULT_REGION} and the proxy
 * variables, which are often set for other programs. So if the variables of that release are
 * complete, a request that fails is tried without the others. The first route that works is the
 * only one from then on. Thread-safe.
 */
final class Routes {
    record Route(Transport transport, String region) {}

    /** Sends one request, and fails unless the store accepts it. */
    interface Exchange {
        Answer over(Route route) throws IOException;
    }

    private final Consumer<String> notes;
    private volatile List<Route> routes;

    Routes(BucketAddress address, Variables variables, Consumer<String> notes) throws IOException {
        this.notes = notes;
        Endpoint store = address.endpoint();
        if (variables.get("AWS_ENDPOINT_URL").isEmpty()
                || variables.get("AWS_ACCESS_KEY_ID").isEmpty()) {
            routes = List.of(new Route(Transport.to(store, variables), address.region()));
            return;
        }
        Transport direct = Transport.direct(store, variables);
        Route released =
                new Route(direct, variables.get("AWS_REGION").orElse(BucketAddress.USUAL_REGION));
        Transport transport = direct;
        try {
            transport = direct.through(Proxies.choose(store, variables));
        } catch (IOException e) {
            notes.accept(e.getMessage() + ". It is ignored");
        }
        Route preferred = new Route(transport, address.region());
        routes = preferred.equals(released) ? List.of(released) : List.of(preferred, released);
    }

    /** If no route works, it reports the failure of the first. */
    Answer send(Exchange exchange) throws IOException {
        List<Route> left = routes;
        IOException first = null;
        for (Route route : left) {
            try {
                Answer answer = exchange.over(route);
                routes = List.of(route);
                if (first != null) {
                    notes.accept(
                            "The store is used without AWS_DEFAULT_REGION and the proxy variables."
                                    + " With them: "
                                    + first.getMessage());
                }
                return answer;
            } catch (InterruptedIOException e) {
                throw e;
            } catch (IOException e) {
                first = first == null ? e : first;
            }
        }
        throw first;
    }
}
