package zabra.simulator.machine;

import java.util.ArrayList;
import java.util.List;
import zabra.peer.durable.StartOutcome;
import zabra.simulator.world.Trace;

/** Flips bits in the files of one machine, and knows whether the files await a repair. */
public final class Corruption {
    private final Machine machine;
    private final Trace trace;

    /** The flips that the operator has not restored. */
    private final List<MachineFiles.Flip> flips = new ArrayList<>();

    private boolean awaitsRepair;

    /** Whether the files may have a flipped bit that no server has noticed yet. */
    private boolean decayed;

    /** Whether a bit was flipped since the last complete start. */
    private boolean justFlipped;

    Corruption(Machine machine, Trace trace) {
        this.machine = machine;
        this.trace = trace;
    }

    /**
     * Flips a bit in each file whose name has this prefix. The bits stay flipped only if the next
     * start has to copy a leader's state. The machine must be down.
     */
    public void damage(String prefix) {
        MachineFiles files = machine.files();
        List<MachineFiles.Bit> bits = new ArrayList<>();
        for (String file : files.named(prefix)) {
            bits.add(bit(file, machine.dice().between(0, files.usedBytes(file) - 1)));
        }
        bits.forEach(MachineFiles.Bit::flip);
        awaitsRepair =
                machine.trial() instanceof StartOutcome.Abstains abstains
                        && abstains.problem().isPresent();
        if (awaitsRepair) {
            trace.line(machine.name(), "has flipped bits: " + bits);
        } else {
            bits.forEach(MachineFiles.Bit::flip);
        }
    }

    /**
     * Flips one bit in the files of a machine that is down, whatever the result. If the server
     * refuses to start, now or later, the operator restores the bits, and starts the server again.
     * Only one machine of an ensemble may get such bits, because two damaged servers may wait for
     * each other.
     *
     * @param prefix {@code log.} or {@code snapshot.}
     * @param age 0 for the newest such file, 1 for the one before; the age wraps around
     * @param bytesBack counts from the last byte that is in use, and wraps around, too
     */
    public void flipBit(String prefix, int age, int bytesBack) {
        MachineFiles files = machine.files();
        List<String> names = files.named(prefix).reversed();
        if (!machine.isUp() && !justFlipped && !names.isEmpty()) {
            String file = names.get(age % names.size());
            MachineFiles.Bit flipped =
                    bit(file, Math.floorMod(-1 - bytesBack, files.usedBytes(file)));
            flips.add(files.new Flip(flipped));
            justFlipped = true;
            decayed = true;
            machine.checks().mayLoseAllLogs();
            trace.line(machine.name(), "has a flipped bit: " + flipped);
        }
    }

    /** Whether {@link #flipBit} has ever changed the files. */
    public boolean hasDecayed() {
        return decayed;
    }

    /** Whether the files are damaged or lost, and no server has copied a leader's state yet. */
    public boolean awaitsRepair() {
        return awaitsRepair;
    }

    /** Whether a fault of the simulation explains why a recovery has failed. */
    boolean explainsDamage() {
        return awaitsRepair || decayed;
    }

    /** The next start may find that files are missing. */
    public void filesLost() {
        awaitsRepair = true;
    }

    void serverStarted() {
        justFlipped = false;
    }

    void repaired() {
        awaitsRepair = false;
    }

    /** Returns false if no file has a flipped bit. */
    boolean restoreBits() {
        boolean any = false;
        for (MachineFiles.Flip flip : flips.reversed()) {
            any |= flip.undo();
        }
        flips.clear();
        justFlipped = false;
        return any;
    }

    private MachineFiles.Bit bit(String file, int offset) {
        return new MachineFiles.Bit(
                machine.files().diskOf(file), file, offset, machine.dice().between(0, 7));
    }
}
