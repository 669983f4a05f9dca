package zabra.consensus.lostdata;

/** One server of the model. States share it, so only {@link State#edit} gives one to change. */
final class Server {
    enum Files {
        /** The server votes with its history. */
        INTACT,
        /** The server began with an empty disk. Its log is empty, or a copy. */
        LOST,
        /** The server has kept its epochs and an old snapshot. */
        WITHOUT_LOG
    }

    /** What a voter without data does for a leader. */
    enum Help {
        NONE,
        /** Its promise has the mark, so the leader must compare the histories of the others. */
        MARKED,
        /** Its promise counts like any other. */
        UNMARKED,
        /** It has accepted the epoch of a leader, and helps no other one. */
        JOINING
    }

    enum Leads {
        NO,
        GATHERS,
        SYNCHRONIZES,
        SERVES
    }

    /** For whom the accepted epoch is reserved. */
    enum Reserved {
        NOBODY,
        SUCCESSOR,
        ITSELF
    }

    // ---- on disk

    Files files = Files.LOST;
    int acceptedEpoch;
    int currentEpoch;
    Log log = Log.NOTHING;

    /** Whether the new members are in force here. */
    boolean knowsCommit;

    // ---- in memory

    Help help = Help.NONE;

    /** The least current epoch of a server that this server would help. */
    int leastEpoch;

    Reserved reserved = Reserved.NOBODY;
    Leads leads = Leads.NO;

    /** The committed part of the log, while this server serves. */
    Log committed = Log.NOTHING;

    /** Who has answered this leader's epoch, NEWLEADER or open proposal, as its stage asks. */
    int answered;

    /** The promises that have the mark. */
    int marked;

    /** The promises whose voters have lost their data since. */
    int gone;

    /** The same server after a restart. */
    Server restarted() {
        Server next = new Server();
        next.files = files;
        next.acceptedEpoch = acceptedEpoch;
        next.currentEpoch = currentEpoch;
        next.log = log;
        next.knowsCommit = knowsCommit;
        return next;
    }

    Server copy() {
        Server next = restarted();
        next.help = help;
        next.leastEpoch = leastEpoch;
        next.reserved = reserved;
        next.leads = leads;
        next.committed = committed;
        next.answered = answered;
        next.marked = marked;
        next.gone = gone;
        return next;
    }

    boolean votes() {
        return files == Files.INTACT;
    }

    /** A voter that has never joined a leader has no data. Nor has one with only a copy. */
    boolean hasData() {
        return votes() && currentEpoch > 0;
    }

    boolean hasOpenProposal() {
        return leads == Leads.SERVES && committed != log;
    }

    /** The number of bits in {@link #shown}. */
    static final int SHOWN_BITS = 9;

    /** All that the vote of this server depends on, as one number. */
    @SuppressWarnings("EnumOrdinal")
    int shown() {
        return ((files.ordinal() * 8 + currentEpoch) * 8 + log.ordinal()) * 2
                + (knowsCommit ? 1 : 0);
    }

    /** All fields that name no other server, as one number. */
    @SuppressWarnings("EnumOrdinal")
    int code() {
        int epochs = (shown() * 8 + acceptedEpoch) * 8 + leastEpoch;
        int roles = (help.ordinal() * 4 + reserved.ordinal()) * 4 + leads.ordinal();
        return (epochs * 64 + roles) * 8 + committed.ordinal();
    }
}
