package zabra.consensus.zab.handover;

/** How far this server has come with stopping. The replica hears of each step once, in order. */
public final class Shutdown {
    private enum Stage {
        RUNNING,
        BEGUN,
        RESIGNED,
        LEFT
    }

    private final HandoverEffects effects;
    private Stage stage = Stage.RUNNING;

    public Shutdown(HandoverEffects effects) {
        this.effects = effects;
    }

    /** This server was asked to stop. */
    public void begin() {
        if (stage == Stage.RUNNING) {
            stage = Stage.BEGUN;
        }
    }

    public boolean hasBegun() {
        return stage != Stage.RUNNING;
    }

    /** No handover is left to wait for. Does nothing unless this server stops. */
    public void resigned() {
        if (stage == Stage.BEGUN) {
            stage = Stage.RESIGNED;
            effects.resigned();
        }
    }

    /** This server takes part in nothing any more. Does nothing unless it stops. */
    public void left() {
        resigned();
        if (stage == Stage.RESIGNED) {
            stage = Stage.LEFT;
            effects.left();
        }
    }
}
