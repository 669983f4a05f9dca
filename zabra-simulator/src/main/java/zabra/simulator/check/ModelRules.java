package zabra.simulator.check;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import zabra.protocol.Acl;
import zabra.protocol.Id;
import zabra.protocol.OpCode;
import zabra.protocol.Paths;

/**
 * A second, simple implementation of the access rules in docs/access.md, for the texts that
 * simulated administrators write.
 */
final class ModelRules {
    static final String PATH = "/zookeeper/access";

    private static final List<String> PERMISSIONS =
            List.of("read", "write", "create", "delete", "admin");

    private record Grant(List<String> clients, String path, boolean subtree, int permissions) {}

    private final List<String> protectedPaths = new ArrayList<>();
    private final List<Grant> grants = new ArrayList<>();
    private boolean onTrial;

    ModelRules(Znode stored) {
        if (!stored.exists()) {
            return;
        }
        String text = new String(stored.data().toByteArray(), StandardCharsets.UTF_8);
        onTrial = text.contains("\ntrial ");
        boolean enforced = false;
        List<String> clients = new ArrayList<>();
        for (String line : text.lines().toList()) {
            List<String> words = List.of(line.split(" ", -1));
            if (!line.startsWith("|")) {
                enforced = words.getFirst().equals(onTrial ? "trial" : "confirmed");
            } else if (enforced && line.startsWith("|[")) {
                clients = new ArrayList<>();
            } else if (enforced) {
                take(words, clients);
            }
        }
    }

    private void take(List<String> words, List<String> clients) {
        switch (words.getFirst()) {
            case "|protect" -> protectedPaths.add(words.get(1));
            case "|client" -> clients.add(words.get(1));
            default -> {
                int permissions = 0;
                for (String word : words.subList(2, words.size())) {
                    permissions |= word.equals("all") ? Acl.ALL : 1 << PERMISSIONS.indexOf(word);
                }
                grants.add(
                        new Grant(
                                clients,
                                words.get(1),
                                words.getFirst().equals("|subtree"),
                                permissions));
            }
        }
    }

    boolean isOnTrial() {
        return onTrial;
    }

    boolean allows(RequestBody request, List<Id> identities) {
        return request.operations().stream().allMatch(part -> allowsPart(part, identities));
    }

    private boolean allowsPart(RequestBody request, List<Id> identities) {
        String path = request.path;
        if (path == null) {
            return true;
        }
        return switch (request.op) {
            case EXISTS ->
                    request.watch ? allowsEvent(path, identities) : allowsStat(path, identities);
            case SYNC, GET_EPHEMERALS -> allowsStat(path, identities);
            case CHECK_WATCHES, REMOVE_WATCHES -> allowsEvent(path, identities);
            case ADD_WATCH ->
                    request.number == 0
                            ? allowsEvent(path, identities)
                            : allowsAll(path, Acl.READ, identities);
            case GET_DATA, GET_CHILDREN, GET_CHILDREN2, FILTERED_LIST, CHECK, CHECK_NOT_EXISTS ->
                    allowsOne(path, Acl.READ, identities);
            case GET_ACL -> allowsOne(path, Acl.READ | Acl.ADMIN, identities);
            case GET_ALL_CHILDREN_NUMBER -> allowsAll(path, Acl.READ, identities);
            case SET_DATA -> allowsOne(path, Acl.WRITE, identities);
            case SET_ACL -> allowsOne(path, Acl.ADMIN, identities);
            case DELETE -> allowsOne(path, Acl.DELETE, identities);
            case REMOVE_RECURSIVE -> allowsAll(path, Acl.DELETE, identities);
            case CREATE, CREATE2, CREATE_CONTAINER, CREATE_TTL, CREATE_IF_NOT_EXISTS ->
                    allowsCreate(request, identities);
            default -> throw new IllegalArgumentException("the model has no " + request.op);
        };
    }

    private boolean allowsCreate(RequestBody create, List<Id> identities) {
        if (create.isSequential()) {
            // No rule of the simulation names a numbered znode.
            return allowsOne(
                    Paths.child(Paths.parent(create.path), "0"), Acl.CREATE, identities, true);
        }
        boolean asParent =
                Znode.length(create.data) == 0
                        && !create.isEphemeral()
                        && create.op != OpCode.CREATE_TTL;
        return allowsOne(create.path, Acl.CREATE, identities)
                || (asParent && hasBelow(create.path, Acl.CREATE, identities));
    }

    boolean allowsStat(String path, List<Id> identities) {
        return allowsOne(path, Acl.ALL, identities) || hasBelow(path, Acl.ALL, identities);
    }

    boolean allowsEvent(String path, List<Id> identities) {
        return allowsOne(path, Acl.READ, identities) || hasBelow(path, Acl.ALL, identities);
    }

    boolean allowsOne(String path, int permissions, List<Id> identities) {
        return allowsOne(path, permissions, identities, false);
    }

    private boolean allowsOne(
            String path, int permissions, List<Id> identities, boolean bySubtree) {
        return identities.contains(Permissions.SUPER)
                || protectedPaths.stream().noneMatch(top -> Paths.isIn(path, top))
                || grantsOf(permissions, identities).stream()
                        .anyMatch(grant ->
                                grant.subtree
                                        ? Paths.isIn(path, grant.path)
                                        : !bySubtree && path.equals(grant.path));
    }

    private boolean allowsAll(String path, int permissions, List<Id> identities) {
        return allowsOne(path, permissions, identities, true)
                && protectedPaths.stream()
                        .filter(top -> Paths.isIn(top, path))
                        .allMatch(top -> allowsOne(top, permissions, identities, true));
    }

    private boolean hasBelow(String path, int permissions, List<Id> identities) {
        return grantsOf(permissions, identities).stream()
                .anyMatch(grant -> !grant.path.equals(path) && Paths.isIn(grant.path, path));
    }

    /** All simulated clients are in 127.0.0.0/8. */
    private List<Grant> grantsOf(int permissions, List<Id> identities) {
        List<String> names = new ArrayList<>();
        for (Id id : identities) {
            names.add(
                    id.equals(Permissions.ADDRESS)
                            ? "ip:127.0.0.0/8"
                            : id.scheme() + ":" + id.id());
        }
        return grants.stream()
                .filter(grant -> (grant.permissions & permissions) != 0)
                .filter(grant -> grant.clients.stream().anyMatch(names::contains))
                .toList();
    }
}
