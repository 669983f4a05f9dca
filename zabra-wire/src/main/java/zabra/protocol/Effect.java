package zabra.protocol;

/**
 * What a request reads or changes. Switch on these enums without a default, so that the compiler
 * names every place that must decide about a new effect.
 */
public sealed interface Effect {
    /** The effects of the requests with {@link Route#READ}. */
    enum Read implements Effect {
        DATA,
        STAT,
        CHILDREN,
        ACL,
        DESCENDANT_COUNT,
        /** The ephemerals of the own session. */
        EPHEMERALS,
        /** The identities of the own connection. */
        IDENTITIES,
        /** That of each part. */
        PARTS,
        ADDS_WATCH,
        CHECKS_WATCHES,
        REMOVES_WATCHES,
        /**
         * Sets the watches of an earlier connection, and sends the events that they have missed.
         */
        RESTORES_WATCHES
    }

    /** The effects that become transactions. */
    enum Write implements Effect {
        CREATES,
        DELETES,
        SETS_DATA,
        SETS_ACL,
        /** Compares the version of a znode, and changes nothing. */
        CHECKS,
        /** That of each part. */
        PARTS,
        CHANGES_MEMBERS,
        OPENS_SESSION,
        CLOSES_SESSION
    }

    /** The effects that touch no znode. */
    enum Other implements Effect {
        SYNCS,
        LOGS_IN,
        NONE
    }
}
