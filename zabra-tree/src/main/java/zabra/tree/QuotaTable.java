package zabra.tree;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import zabra.protocol.HeapBytes;

/** The quotas in force: those whose limits znode exists, by the path they limit. */
final class QuotaTable implements Quotas {
    static final String ROOT = "/zookeeper/quota";
    static final String LIMITS = "/zookeeper_limits";
    static final String STATS = "/zookeeper_stats";

    private static final int ENTRY_BYTES = 224;

    private final Map<String, Quota> quotas = new HashMap<>();

    /** How many paths of quotas have each {@link #fingerprint}. */
    private final Map<Long, Integer> fingerprints = new HashMap<>();

    /** No quota has a longer path. */
    private int lengthMax;

    private long heapBytes;

    /** One in force; limits null where unparsable. */
    private static final class Quota {
        Limits limits;
        Usage usage;
    }

    /** What a znode below {@code /zookeeper/quota} says of a quota. */
    enum Role {
        LIMITS,
        STATS,
        NONE
    }

    /** The role of the znode at {@code path}; NONE for nearly all. */
    static Role role(String path) {
        if (!path.startsWith(ROOT)) {
            return Role.NONE;
        }
        Role role =
                path.endsWith(LIMITS) ? Role.LIMITS : path.endsWith(STATS) ? Role.STATS : Role.NONE;
        return role != Role.NONE && mayHaveQuota(limited(path)) ? role : Role.NONE;
    }

    /** The path that the quota of a limits or stats znode is about. */
    static String limited(String quotaZnode) {
        return quotaZnode.substring(ROOT.length(), quotaZnode.lastIndexOf('/'));
    }

    static String statsPath(String quotaPath) {
        return ROOT + quotaPath + STATS;
    }

    // Not the root; and not the quotas' own znodes, which would count their own counting.
    private static boolean mayHaveQuota(String path) {
        return path.startsWith("/")
                && !path.equals("/zookeeper")
                && !path.startsWith("/zookeeper/");
    }

    boolean isEmpty() {
        return quotas.isEmpty();
    }

    boolean contains(String quotaPath) {
        return quotas.containsKey(quotaPath);
    }

    void put(String quotaPath, Limits limits, Usage usage) {
        if (!contains(quotaPath)) {
            index(quotaPath, 1);
        }
        Quota quota = quotas.computeIfAbsent(quotaPath, _ -> new Quota());
        quota.limits = limits;
        quota.usage = usage;
    }

    void setLimits(String quotaPath, Limits limits) {
        quotas.get(quotaPath).limits = limits;
    }

    /** Nothing where there is no such quota. */
    void setUsage(String quotaPath, Usage usage) {
        Quota quota = quotas.get(quotaPath);
        if (quota != null) {
            quota.usage = usage;
        }
    }

    void remove(String quotaPath) {
        if (quotas.remove(quotaPath) != null) {
            index(quotaPath, -1);
        }
    }

    private void index(String quotaPath, int change) {
        fingerprints.merge(
                fingerprint(quotaPath.length(), quotaPath.hashCode()),
                change,
                (before, more) -> before + more == 0 ? null : before + more);
        lengthMax = Math.max(lengthMax, quotaPath.length());
        heapBytes += change * (ENTRY_BYTES + HeapBytes.of(quotaPath));
    }

    private static long fingerprint(int length, int hash) {
        return (long) length << Integer.SIZE | Integer.toUnsignedLong(hash);
    }

    long heapBytes() {
        return heapBytes;
    }

    @Override
    public String covering(String path) {
        if (quotas.isEmpty()) {
            return null;
        }
        // One pass hashes all prefixes. To copy each of them would cost the square of the depth.
        List<Integer> candidates = new ArrayList<>();
        int hash = 0;
        for (int end = 1; end <= Math.min(path.length(), lengthMax); end++) {
            hash = 31 * hash + path.charAt(end - 1);
            if ((end == path.length() || path.charAt(end) == '/')
                    && fingerprints.containsKey(fingerprint(end, hash))) {
                candidates.add(end);
            }
        }
        for (int end : candidates.reversed()) {
            String prefix = path.substring(0, end);
            if (contains(prefix)) {
                return prefix;
            }
        }
        return null;
    }

    @Override
    public List<String> paths() {
        return quotas.keySet().stream().sorted().toList();
    }

    @Override
    public Limits limits(String quotaPath) {
        Quota quota = quotas.get(quotaPath);
        return quota == null ? null : quota.limits;
    }

    @Override
    public Usage usage(String quotaPath) {
        Quota quota = quotas.get(quotaPath);
        return quota == null ? null : quota.usage;
    }
}
