package zabra.protocol;

/**
 * What clients see of a znode beside its data. Times are milliseconds since the Unix epoch; {@code
 * cversion} counts creates and deletes of children; {@code ephemeralOwner} is the owning session, 0
 * for all but ephemerals.
 */
public record Stat(
        long czxid,
        long mzxid,
        long ctime,
        long mtime,
        int version,
        int cversion,
        int aversion,
        long ephemeralOwner,
        int dataLength,
        int numChildren,
        long pzxid) {
    /** In bytes, on the wire. */
    public static final int LENGTH = 68;

    public void write(JuteWriter out) {
        write(
                out,
                czxid,
                mzxid,
                ctime,
                mtime,
                version,
                cversion,
                aversion,
                ephemeralOwner,
                dataLength,
                numChildren,
                pzxid);
    }

    /** As the other, for one who has the fields: a read makes no object of them. */
    public static void write(
            JuteWriter out,
            long czxid,
            long mzxid,
            long ctime,
            long mtime,
            int version,
            int cversion,
            int aversion,
            long ephemeralOwner,
            int dataLength,
            int numChildren,
            long pzxid) {
        int at = out.reserve(LENGTH);
        byte[] bytes = out.array();
        JuteWriter.putLong(bytes, at, czxid);
        JuteWriter.putLong(bytes, at + 8, mzxid);
        JuteWriter.putLong(bytes, at + 16, ctime);
        JuteWriter.putLong(bytes, at + 24, mtime);
        JuteWriter.putInt(bytes, at + 32, version);
        JuteWriter.putInt(bytes, at + 36, cversion);
        JuteWriter.putInt(bytes, at + 40, aversion);
        JuteWriter.putLong(bytes, at + 44, ephemeralOwner);
        JuteWriter.putInt(bytes, at + 52, dataLength);
        JuteWriter.putInt(bytes, at + 56, numChildren);
        JuteWriter.putLong(bytes, at + 60, pzxid);
    }

    public static Stat read(JuteReader in) {
        return new Stat(
                in.readLong(),
                in.readLong(),
                in.readLong(),
                in.readLong(),
                in.readInt(),
                in.readInt(),
                in.readInt(),
                in.readLong(),
                in.readInt(),
                in.readInt(),
                in.readLong());
    }
}
