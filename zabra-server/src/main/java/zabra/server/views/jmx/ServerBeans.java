package zabra.server.views.jmx;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import javax.management.JMException;
import javax.management.ObjectName;
import org.slf4j.Logger;
import zabra.consensus.quorum.Member;
import zabra.network.threads.Work;
import zabra.server.config.ServerConfig;
import zabra.server.run.Loggers;
import zabra.server.telemetry.log.LogLevels;
import zabra.server.telemetry.status.ClientControl;
import zabra.server.telemetry.status.LearnerStatus;
import zabra.server.telemetry.status.QuorumStatus;
import zabra.server.telemetry.status.ServerStatus;

/**
 * Registers a server's beans under ZooKeeper's names, which change with the role. Connections
 * change often, so their beans are updated only when the server's bean is read. Thread-safe; slow
 * work runs on a separate thread.
 */
public final class ServerBeans implements AutoCloseable {
    private static final Logger LOG = Loggers.of(ServerBeans.class);
    private static final String DOMAIN = "org.apache.ZooKeeperService:name0=";

    /** The name that older logback versions used. Tools still ask for it. */
    private static final String LEVELS =
            "ch.qos.logback.classic:Name=default,Type=ch.qos.logback.classic.jmx.JMXConfigurator";

    /** Keeps a monitor that polls all beans from slowing clients down. */
    private static final int CLIENTS_MAX = 1_000;

    private static final long LOOK_NANOS = 2_000_000_000;

    private final ServerStatus status;
    private final Supplier<ServerConfig> config;
    private final BeanSet lasting = new BeanSet();
    private final BeanSet passing = new BeanSet();
    private boolean open;
    private boolean busy;
    private long lookedNanos;

    public ServerBeans(ServerStatus status, Supplier<ServerConfig> config) {
        this.status = status;
        this.config = config;
    }

    /** Starts registering beans. */
    public void begin() {
        synchronized (this) {
            open = true;
        }
        refresh();
    }

    /** Registers the beans for the current role, in the background. */
    public void refresh() {
        Work.BACKGROUND.execute(this::register);
    }

    private synchronized void register() {
        if (!open) {
            return;
        }
        change(() -> {
            Map<ObjectName, BeanSet.Entry> wanted = new LinkedHashMap<>();
            put(wanted, LEVELS, levels());
            if (status.member().isPresent()) {
                ensembleTo(wanted, status.member().get());
            } else {
                serverTo(wanted, DOMAIN + "StandaloneServer_port" + status.clientPort(), 1);
            }
            passing.replace(Map.of());
            lasting.replace(wanted);
        });
    }

    /** Registers or unregisters beans. */
    private interface Change {
        void run() throws JMException;
    }

    private void change(Change change) {
        busy = true;
        try {
            change.run();
        } catch (JMException | RuntimeException e) {
            // Monitoring that fails must not harm what is monitored.
            LOG.warn("JMX beans are missing: {}", e.toString());
        } finally {
            busy = false;
        }
    }

    /** Replaced when the role of this server changes. */
    private static void put(Map<ObjectName, BeanSet.Entry> all, String name, Bean bean)
            throws JMException {
        all.put(new ObjectName(name), new BeanSet.Entry(bean, () -> bean));
    }

    private static Bean levels() {
        Bean bean = new Bean("The levels of loggers");
        return bean.with(
                        "LoggerList",
                        String[].class,
                        () -> LogLevels.own().keySet().toArray(new String[0]))
                .answering(
                        "getLoggerLevel",
                        String.class,
                        List.of("logger"),
                        given -> LogLevels.own().getOrDefault(given.getFirst(), ""))
                .answering(
                        "getLoggerEffectiveLevel",
                        String.class,
                        List.of("logger"),
                        given -> LogLevels.effective(given.getFirst()))
                .answering(
                        "setLoggerLevel",
                        void.class,
                        List.of("logger", "level"),
                        given -> {
                            LogLevels.set(given.get(0), given.get(1), "somebody by JMX");
                            return null;
                        });
    }

    private void ensembleTo(Map<ObjectName, BeanSet.Entry> all, QuorumStatus member)
            throws JMException {
        String ensemble = "ReplicatedServer_id" + status.serverId();
        put(all, DOMAIN + ensemble, MemberBean.ensemble(ensemble, member, config));
        String started = ServerBean.date(System.currentTimeMillis() - status.uptimeMillis());
        Map<Long, Member> servers = new TreeMap<>(member.membership().members());
        // A removed server keeps its own bean.
        servers.putIfAbsent(status.serverId(), member.self());
        for (Member server : servers.values()) {
            String name = "replica." + server.sid();
            Bean bean = MemberBean.server(name, server, member);
            put(all, DOMAIN + ensemble + ",name1=" + name, bean);
            if (server.sid() == status.serverId()) {
                MemberBean.selfTo(bean, status, member, config, started);
                roleTo(all, DOMAIN + ensemble + ",name1=" + name + ",name2=", member);
            }
        }
    }

    private void roleTo(Map<ObjectName, BeanSet.Entry> all, String prefix, QuorumStatus member)
            throws JMException {
        String role =
                switch (member.peerState().split(" ", 2)[0]) {
                    case "leading" -> "Leader";
                    case "following" -> "Follower";
                    case "observing" -> "Observer";
                    default -> "LeaderElection";
                };
        if (role.equals("LeaderElection")) {
            Bean election = new Bean("An election");
            put(all, prefix + role, election.with("StartTime", String.class, () -> ""));
        } else {
            Bean bean = serverTo(all, prefix + role, 3);
            if (role.equals("Leader")) {
                ServerBean.leadingTo(bean, status, member);
            } else {
                ServerBean.learningTo(bean, status, member);
            }
        }
    }

    /**
     * The server and its znodes.
     *
     * @param level the number in the next part of a name
     */
    private Bean serverTo(Map<ObjectName, BeanSet.Entry> all, String name, int level)
            throws JMException {
        Bean bean = ServerBean.of(status, config);
        put(all, name, bean);
        put(all, name + ",name" + level + "=InMemoryDataTree", ServerBean.tree(status));
        bean.whenLookedAt(() -> looked(name, level));
        return bean;
    }

    private synchronized void looked(String name, int level) {
        long now = System.nanoTime();
        if (!open || busy || (lookedNanos != 0 && now - lookedNanos < LOOK_NANOS)) {
            return;
        }
        change(() -> {
            Map<ObjectName, BeanSet.Entry> wanted = new LinkedHashMap<>();
            for (ClientControl client : status.clients(CLIENTS_MAX)) {
                String address = client.status().remoteAddress().substring(1);
                String id = "0x" + Long.toHexString(client.status().session().id());
                passingTo(
                        wanted,
                        name,
                        level,
                        List.of("Connections", address.substring(0, address.lastIndexOf(':')), id),
                        client,
                        () -> ConnectionBean.of(client, status));
            }
            for (LearnerStatus learner :
                    status.member().map(QuorumStatus::learners).orElse(List.of())) {
                passingTo(
                        wanted,
                        name,
                        level,
                        List.of(
                                "Learner_Connections",
                                learner.remoteAddress().substring(1),
                                "id:" + learner.sid()),
                        learner.remoteAddress(),
                        () -> learner(learner));
            }
            passing.replace(wanted);
        });
        lookedNanos = System.nanoTime();
    }

    private Bean learner(LearnerStatus learner) {
        return new Bean("A connection of a server that follows this one")
                .doing(
                        "terminateConnection",
                        () -> status.member().ifPresent(member -> member.disconnect(learner)));
    }

    private static void passingTo(
            Map<ObjectName, BeanSet.Entry> all,
            String prefix,
            int level,
            List<String> parts,
            Object subject,
            Supplier<Bean> bean)
            throws JMException {
        StringBuilder name = new StringBuilder(prefix);
        for (int i = 0; i < parts.size(); i++) {
            String part = parts.get(i);
            name.append(",name").append(level + i).append('=');
            name.append(part.indexOf(':') < 0 ? part : ObjectName.quote(part));
        }
        all.put(new ObjectName(name.toString()), new BeanSet.Entry(subject, bean));
    }

    /** Unregisters all beans. */
    @Override
    public synchronized void close() {
        if (open) {
            open = false;
            change(() -> {
                passing.replace(Map.of());
                lasting.replace(Map.of());
            });
        }
    }
}
