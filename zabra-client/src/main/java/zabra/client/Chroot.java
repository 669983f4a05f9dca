package zabra.client;

import zabra.protocol.Paths;

/**
 * Translates between the paths of a client and those of the servers.
 *
 * @param prefix empty for no chroot
 */
record Chroot(String prefix) {
    String toServer(String path) {
        if (prefix.isEmpty()) {
            return path;
        }
        if (!path.startsWith(Paths.ROOT)) {
            throw new IllegalArgumentException("the path '" + path + "' does not begin with /");
        }
        return path.equals(Paths.ROOT) ? prefix : prefix + path;
    }

    boolean contains(String serverPath) {
        return serverPath.startsWith(prefix)
                && (serverPath.length() == prefix.length()
                        || serverPath.charAt(prefix.length()) == '/');
    }

    String toClient(String path) {
        if (prefix.isEmpty() || !contains(path)) {
            return path;
        }
        return path.length() == prefix.length() ? Paths.ROOT : path.substring(prefix.length());
    }
}
