package zabra.simulator.world;

/** What all servers and clients of one simulation share. */
public record World(VirtualTime time, Trace trace, Dice dice, Network network) {}
