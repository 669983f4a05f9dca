package zabra.tools.ensemble;

/**
 * The status of one server of an ensemble.
 *
 * @param sid its number
 * @param address where clients reach it
 * @param mode what it does
 * @param behind how many transactions of the leader it lacked
 * @param version its product and build
 * @param connectError why it does not answer; empty if it does
 * @param wrongCertificate whether it runs, but this command does not accept its certificate
 */
record MemberStatus(
        long sid,
        String address,
        Mode mode,
        long behind,
        String version,
        String connectError,
        boolean wrongCertificate) {

    /** What a server is doing. The names appear in JSON. */
    enum Mode {
        LEADING("leads"),
        FOLLOWING("follows"),
        OBSERVING("observes"),
        /** It serves clients, but does not know the members of this ensemble. */
        ELSEWHERE(
                "does not follow this ensemble: its zoo.cfg has other server lines, or lacks"
                        + " reconfigEnabled=true"),
        /** It answers, and has no leader. */
        SEARCHING("serves nobody: it has no leader, or still reads its data"),
        SILENT("does not answer"),
        /** Its address is unknown. */
        UNKNOWN("was not asked");

        private final String text;

        Mode(String text) {
            this.text = text;
        }

        /** The mode in text output. */
        String text() {
            return text;
        }
    }

    /** Whether it serves clients. */
    boolean serves() {
        return acknowledges() || mode == Mode.OBSERVING;
    }

    /** Whether it serves and acknowledges transactions: an observer does not. */
    boolean acknowledges() {
        return mode == Mode.LEADING || mode == Mode.FOLLOWING;
    }

    /** The mode as text, with the error or the lag. */
    String state() {
        if (!connectError.isEmpty()) {
            return mode.text() + ": " + connectError;
        }
        return behind == 0 ? mode.text() : mode.text() + ", " + behind + " transactions behind";
    }
}
