package zabra.consensus.zab;

/** How long a learner waits for a silent leader, and when it must send a sign of life itself. */
final class LeaderTimeout {
    private final PhaseContext member;
    private long heardAt;
    private long lastSignOfLife;

    LeaderTimeout(PhaseContext member) {
        this.member = member;
    }

    /** The leader sent something, or is only now expected to. */
    void heard() {
        heardAt = member.now();
    }

    /** The time at which the learner gives up a silent leader. */
    long deadline(LearningStage stage, Dialing dialing) {
        return switch (stage) {
            case DIALING -> dialing.endsAt();
            case SERVING -> heardAt + member.ticks(member.options().timing().syncLimit());
            // Before UPTODATE a leader does not have to send anything.
            default ->
                    stage.isOwnWork()
                            ? Learners.NEVER
                            : heardAt + member.ticks(member.options().timing().initLimit());
        };
    }

    /**
     * The time at which the learner must tell its leader that it is alive, although its disk is
     * slow.
     */
    long signOfLifeAt(LearningStage stage, boolean ranges) {
        return ranges && stage.isSynchronizingWork()
                ? lastSignOfLife + member.ticks(1)
                : Learners.NEVER;
    }

    void signOfLife() {
        lastSignOfLife = member.now();
    }
}
