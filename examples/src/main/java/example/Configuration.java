package example;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.function.Consumer;
import zabra.client.ZabraClient;
import zabra.client.Znode;
import zabra.client.recipes.TreeCache;

/** Prints the settings below /config, and each change of them. */
public final class Configuration {
    private Configuration() {}

    /** Argument: a connect string. */
    public static void main(String[] arguments) throws InterruptedException {
        try (ZabraClient client = ZabraClient.to(arguments[0]).connect()) {
            follow(client, System.out::println).stopped().await();
        }
    }

    static TreeCache follow(ZabraClient client, Consumer<String> out) throws InterruptedException {
        TreeCache.Listener listener = (path, before, after) -> out.accept(path + " " + text(after));
        TreeCache settings = TreeCache.start(client, "/config", listener);
        settings.loaded().await();
        return settings;
    }

    private static String text(Znode znode) {
        if (znode == null) {
            return "is deleted";
        }
        return "= " + (znode.data() == null ? "" : new String(znode.data(), UTF_8));
    }
}
