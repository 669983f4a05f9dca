package zabra.storage;

import java.io.IOException;
import java.util.zip.Adler32;

/**
 * What stands in a log file after its last complete record, judged: a clean end, the remains of a
 * write that a crash interrupted (never synced, so never acknowledged), or damage to what may have
 * been acknowledged.
 *
 * <p>The evidence. A crash leaves whole sectors of an unsynced batch unwritten, or the end of it:
 * the old content stands there, zeros or an older batch mark. Damage changes bytes, and leaves the
 * records after it intact. A batch mark ({@link TxnLog}) at the end says where the last batch
 * began: all before was synced, because batches follow one another only after a sync. What cannot
 * be explained by an interrupted write is damage: when in doubt, refuse.
 *
 * @param end the file offset where the good data ends
 * @param reason what is wrong, for people; empty for a clean end
 * @param lastIntact the greatest zxid of the intact records behind damage; -1 if there are none,
 *     and {@link Long#MAX_VALUE} if the damage is too large for a search
 * @param endsIntact whether the data behind damage ends with an intact record
 */
public record LogTail(Kind kind, long end, String reason, long lastIntact, boolean endsIntact) {
    public LogTail(Kind kind, long end, String reason) {
        this(kind, end, reason, -1, false);
    }

    /** The verdict. */
    public enum Kind {
        /** Nothing but zeros, or a batch mark, follows. */
        CLEAN,
        /** An interrupted write follows: to be cut off. */
        TORN,
        /** All but the end byte of one more record was written: to be completed. */
        END_BYTE_MISSING,
        /** What follows may have been synced: refuse. */
        DAMAGED
    }

    /** No interrupted write is as large; looking further costs memory. */
    private static final int TAIL_MAX = 64 << 20;

    /** Bytes to be summed up in search of records, against constructed files. */
    private static final long SUM_MAX = 1L << 30;

    private static final int TAIL_ZEROS = 1 << 20;

    /** Zeros at a sector's edge that count as an unwritten sector. */
    private static final int HOLE_MIN = 16;

    private static final int ADLER_MODULUS = 65521;

    static LogTail judge(TxnLogReader log) throws IOException {
        long end = log.end();
        byte[] head = new byte[LogFormat.MARK_LENGTH];
        int have = log.readAt(end, head, 0, head.length);
        if (isMarkFor(head, 0, have, end)) {
            // What may follow belongs to a batch whose first sector was never written.
            return new LogTail(Kind.CLEAN, end, "");
        }
        long dataEnd = lastNonZero(log, end, log.size());
        if (dataEnd == end) {
            return new LogTail(Kind.CLEAN, end, "");
        }
        if (dataEnd - end < LogFormat.FRAME_LENGTH + LogFormat.PAYLOAD_MIN) {
            return new LogTail(Kind.TORN, end, "the beginning of a record without its end");
        }
        if (dataEnd - end > TAIL_MAX) {
            return unsearched(end, "more than " + TAIL_MAX + " bytes follow a damaged record");
        }
        // A payload may end in zeros: one that lacks only its end byte needs them.
        int length = (int) (dataEnd - end);
        int room = (int) Math.min(log.size() - end, (long) length + TAIL_ZEROS);
        byte[] bytes = new byte[room];
        log.readAt(end, bytes, 0, room);
        return new Judge(bytes, length, end, log.isMarked()).verdict();
    }

    private static LogTail unsearched(long end, String reason) {
        return new LogTail(Kind.DAMAGED, end, reason, Long.MAX_VALUE, false);
    }

    private static boolean isMarkFor(byte[] bytes, int at, int limit, long end) {
        return LogFormat.isMark(bytes, at, limit) && LogFormat.markBatchEnd(bytes, at) == end;
    }

    /**
     * The offset after the last byte in {@code from..to} that is not zero; {@code from} if none.
     */
    static long lastNonZero(TxnLogReader log, long from, long to) throws IOException {
        byte[] piece = new byte[64 << 10];
        long at = to;
        while (at > from) {
            int count = (int) Math.min(piece.length, at - from);
            log.readAt(at - count, piece, 0, count);
            for (int i = count - 1; i >= 0; i--) {
                if (piece[i] != 0) {
                    return at - count + i + 1;
                }
            }
            at -= count;
        }
        return from;
    }

    /** The tail in memory: offsets here count from its begin, which is {@code base} in the file. */
    private static final class Judge {
        private final byte[] bytes;
        private final int length;
        private final long base;
        private final boolean marked;
        private final Adler32 adler = new Adler32();
        private long summed;

        /** The first complete record after the bad one; {@code length} where there is none. */
        private int nextRecord;

        /** The last batch mark; -1 where there is none. */
        private int mark = -1;

        /** The greatest zxid of the complete records after the bad one; -1 if there are none. */
        private long lastIntact = -1;

        /** Where the last of those records ends. */
        private int intactEnd;

        Judge(byte[] bytes, int length, long base, boolean marked) {
            this.bytes = bytes;
            this.length = length;
            this.base = base;
            this.marked = marked;
            nextRecord = length;
        }

        LogTail verdict() {
            search();
            if (summed > SUM_MAX) {
                return unsearched(base, "unreadable data follows");
            }
            if (mark >= 0) {
                return besideMark();
            }
            if (nextRecord < length) {
                return marked && isTorn(nextRecord)
                        ? torn("parts of the last batch were not written")
                        : damaged(
                                "a damaged record, with intact ones after it at offset "
                                        + (base + nextRecord));
            }
            return lastRecord();
        }

        /** A mark further on: its batch is the last, and all before that was synced. */
        private LogTail besideMark() {
            long start = LogFormat.markBatchStart(bytes, mark);
            if (base < start) {
                return damaged(
                        "a damaged record before offset "
                                + start
                                + ", where everything had been synced");
            }
            return isTorn(Math.min(nextRecord, mark))
                    ? torn("parts of the last batch were not written")
                    : damaged("a damaged record in the last batch, which was written completely");
        }

        /** Nothing good follows: one bad record, perhaps with more bad ones after it. */
        private LogTail lastRecord() {
            long crc = LogFormat.getLong(bytes, 0);
            int claimed = LogFormat.getInt(bytes, 8);
            long claimedEnd = (long) claimed + LogFormat.FRAME_LENGTH;
            boolean plausible = claimed >= LogFormat.PAYLOAD_MIN;
            if (bytes[length - 1] == LogFormat.END_OF_RECORD
                    && hasSum(LogFormat.PREFIX_LENGTH, length - LogFormat.FRAME_LENGTH, crc)) {
                return damaged("the last record's length is damaged, but its content is intact");
            }
            if (plausible && hasSum(LogFormat.PREFIX_LENGTH, claimed, crc)) {
                return claimedEnd > length
                        ? new LogTail(
                                Kind.END_BYTE_MISSING,
                                base + claimedEnd,
                                "the last record lacks its end byte")
                        : damaged("the last record's end byte is damaged");
            }
            if (plausible && claimedEnd > length) {
                return torn("a record that was not written completely");
            }
            return isTorn(length)
                    ? torn("parts of the last batch were not written")
                    : damaged("the last record is damaged (its checksum is wrong)");
        }

        private LogTail damaged(String reason) {
            boolean endsIntact = intactEnd == (mark >= 0 ? mark : length);
            return new LogTail(Kind.DAMAGED, base, reason, lastIntact, endsIntact);
        }

        private LogTail torn(String reason) {
            return new LogTail(Kind.TORN, base, reason);
        }

        private boolean hasSum(int offset, int count, long crc) {
            if (count < 0 || offset + (long) count > bytes.length) {
                return false;
            }
            summed += count;
            return LogFormat.adler(adler, bytes, offset, count) == crc;
        }

        /** Looks for complete records and marks at every offset after the first. */
        private void search() {
            for (int at = 1; at + LogFormat.FRAME_LENGTH < length && summed <= SUM_MAX; at++) {
                if (bytes[at] != 0 || bytes[at + 1] != 0 || bytes[at + 2] != 0) {
                    continue;
                }
                if (LogFormat.isMark(bytes, at, bytes.length)
                        && LogFormat.markBatchEnd(bytes, at) == base + at) {
                    mark = at;
                } else if (at >= intactEnd && isRecord(at)) {
                    nextRecord = Math.min(nextRecord, at);
                    long zxid = LogFormat.zxid(bytes, at + LogFormat.PREFIX_LENGTH);
                    lastIntact = Math.max(lastIntact, zxid);
                    intactEnd = at + LogFormat.FRAME_LENGTH + LogFormat.getInt(bytes, at + 8);
                }
            }
        }

        private boolean isRecord(int at) {
            long crc = LogFormat.getLong(bytes, at);
            if (crc <= 0 || crc > 0xffff_ffffL) {
                return false;
            }
            int count = LogFormat.getInt(bytes, at + 8);
            return count >= LogFormat.PAYLOAD_MIN
                    && count <= length - at - LogFormat.FRAME_LENGTH
                    && bytes[at + LogFormat.PREFIX_LENGTH + count] == LogFormat.END_OF_RECORD
                    && hasSum(at + LogFormat.PREFIX_LENGTH, count, crc);
        }

        /**
         * Zeros may be the data of a znode. So they only count if no flipped bit explains the
         * record.
         */
        private boolean isTorn(int to) {
            return (beginsAsOldMark() || isHole(to)) && !hasFlippedBit(to);
        }

        /** Whether the bad record is right except for its length, its end byte, or one bit. */
        private boolean hasFlippedBit(int to) {
            long crc = LogFormat.getLong(bytes, 0);
            if (bytes[to - 1] == LogFormat.END_OF_RECORD
                    && hasSum(LogFormat.PREFIX_LENGTH, to - LogFormat.FRAME_LENGTH, crc)) {
                return true;
            }
            int count = LogFormat.getInt(bytes, 8);
            if (count < LogFormat.PAYLOAD_MIN || count > length - LogFormat.FRAME_LENGTH) {
                return false;
            }
            long found = LogFormat.adler(adler, bytes, LogFormat.PREFIX_LENGTH, count);
            byte last = bytes[LogFormat.PREFIX_LENGTH + count];
            if (last != LogFormat.END_OF_RECORD) {
                return found == crc && last != 0;
            }
            if (Long.bitCount(found ^ crc) == 1) {
                return !beginsAsOldMark();
            }
            return hasFlipInPayload(count, crc, found);
        }

        /**
         * A byte that changes by {@code d} moves the low half of an Adler-32 by {@code d}, and the
         * high half by {@code d} times its distance from the end. So the two sums show the byte.
         */
        private boolean hasFlipInPayload(int count, long crc, long found) {
            int change =
                    Math.floorMod((crc & 0xffff) - (found & 0xffff) + 128, ADLER_MODULUS) - 128;
            int bit = Math.abs(change);
            if (bit > 128 || Integer.bitCount(bit) != 1) {
                return false;
            }
            int high = Math.floorMod((crc >>> 16) - (found >>> 16), ADLER_MODULUS);
            for (int i = 0; i < count; i++) {
                int at = LogFormat.PREFIX_LENGTH + i;
                if (Math.floorMod((long) (count - i) * change, ADLER_MODULUS) == high
                        && ((bytes[at] & bit) == 0) == (change > 0)
                        && !isInZeroSector(at)) {
                    return true;
                }
            }
            return false;
        }

        private boolean isInZeroSector(int at) {
            int from = (int) (at - (base + at) % LogFormat.SECTOR);
            return at >= LogFormat.MARK_LENGTH
                    && LogFormat.isZero(
                            bytes,
                            Math.max(from, LogFormat.MARK_LENGTH),
                            Math.min(from + LogFormat.SECTOR, length));
        }

        private int firstEdge() {
            return (int) (LogFormat.SECTOR - base % LogFormat.SECTOR);
        }

        /**
         * The mark of the batch before stood where a batch begins. Four zeros begin any record;
         * five are evidence.
         */
        private boolean beginsAsOldMark() {
            int edge = firstEdge();
            return edge > 4
                    && edge <= LogFormat.MARK_LENGTH
                    && LogFormat.isMarkBegin(bytes, 0, edge);
        }

        /** Whether a sector between the bad record's begin and {@code to} looks unwritten. */
        private boolean isHole(int to) {
            int edge = firstEdge();
            int from = LogFormat.MARK_LENGTH;
            while (from < to) {
                while (edge <= from) {
                    edge += LogFormat.SECTOR;
                }
                int until = Math.min(edge, to);
                boolean wide = until - from >= HOLE_MIN;
                if (wide && LogFormat.isZero(bytes, from, until)) {
                    return true;
                }
                from = until;
            }
            return false;
        }
    }
}
