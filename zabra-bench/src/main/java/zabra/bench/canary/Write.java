package zabra.bench.canary;

/**
 * An acknowledged write of the canary's znode.
 *
 * @param time of the reply, in milliseconds since 1970
 * @param address of the server that replied
 * @param session like the zxids, a text such as {@code 0x1a}
 */
public record Write(
        long time,
        String address,
        String session,
        String data,
        int version,
        String czxid,
        String mzxid) {}
