package zabra.bench.canary;

import java.util.List;
import java.util.stream.Stream;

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
        String mzxid) {

    /** If this write is newer than these writes of its znode, it replaces the oldest of them. */
    public List<Write> after(List<Write> saved) {
        boolean isNewer =
                !saved.isEmpty()
                        && czxid.equals(saved.getLast().czxid())
                        && version > saved.getLast().version();
        return isNewer ? Stream.concat(saved.stream().skip(1), Stream.of(this)).toList() : saved;
    }
}
