package zabra.testkit;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;
import zabra.client.ZabraClient;

/** Implements {@link WithZabra}. */
final class ZabraExtension implements ParameterResolver, AfterEachCallback {
    private static final ExtensionContext.Namespace NAMESPACE =
            ExtensionContext.Namespace.create(ZabraExtension.class);

    private record Resources(TestEnsemble ensemble, List<ZabraClient> clients) {}

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        return type == TestEnsemble.class || type == ZabraClient.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        if (context.getTestMethod().isEmpty()) {
            throw new ParameterResolutionException(
                    "@WithZabra starts servers for each test. Take the parameter in the test or in"
                            + " @BeforeEach. To share servers, call TestEnsemble.start() in"
                            + " @BeforeAll.");
        }
        Resources resources = context.getStore(NAMESPACE).get(Resources.class, Resources.class);
        if (resources == null) {
            resources = new Resources(start(annotation(context)), new ArrayList<>());
            context.getStore(NAMESPACE).put(Resources.class, resources);
        }
        if (parameter.getParameter().getType() == TestEnsemble.class) {
            return resources.ensemble();
        }
        ZabraClient client = ZabraClient.to(resources.ensemble().connectString()).connect();
        resources.clients().add(client);
        client.exists("/").join();
        return client;
    }

    /** The nearest one: of the method, its class, or an enclosing class. */
    private static WithZabra annotation(ExtensionContext context) {
        return AnnotationSupport.findAnnotation(context.getElement(), WithZabra.class)
                .orElseGet(() -> annotation(context.getParent().orElseThrow()));
    }

    private static TestEnsemble start(WithZabra annotation) {
        EnsembleBuilder builder = TestEnsemble.builder().servers(annotation.servers());
        for (String line : annotation.settings()) {
            String[] parts = line.split("=", 2);
            if (parts.length != 2) {
                throw new ParameterResolutionException(
                        "the setting '" + line + "' is not KEY=VALUE");
            }
            builder.setting(parts[0].strip(), parts[1].strip());
        }
        return builder.start();
    }

    /** Does not wait for the clients first, because their server may be paused. */
    @Override
    public void afterEach(ExtensionContext context) {
        Resources resources = context.getStore(NAMESPACE).remove(Resources.class, Resources.class);
        if (resources != null) {
            resources.clients().forEach(ZabraClient::closeAsync);
            resources.ensemble().close();
            resources.clients().forEach(ZabraClient::close);
        }
    }
}
