/**
 * A client for Zabra and ZooKeeper. {@link zabra.client.ZabraClient} keeps one session over any
 * number of connections. Each request returns a {@link zabra.client.Reply}: use it as a future, or
 * block with {@code await()}.
 *
 * <pre>{@code
 * try (ZabraClient client = ZabraClient.to("zk1:2181,zk2:2181/app").connect()) {
 *     client.create("/greeting", "hello".getBytes(UTF_8)).await();
 *     Znode znode = client.get("/greeting", event -> reload()).await();
 * }
 * }</pre>
 */
@NullMarked
package zabra.client;

import org.jspecify.annotations.NullMarked;
