package zabra.simulator.scoreboard;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/** The kinds of incident. The seeds take them in turn. */
enum Family {
    ALONE(Group.LASTING, LastingFaults::alone),
    WITH_VOTER_DOWN(Group.LASTING, LastingFaults::withVoterDown),
    IN_ELECTION(Group.LASTING, LastingFaults::inElection),
    IN_JOIN(Group.LASTING, LastingFaults::inJoin),
    IN_FIRST_START(Group.LASTING, LastingFaults::inFirstStart),
    IN_CHANGE_OF_MEMBERS(Group.LASTING, LastingFaults::inChangeOfMembers),
    PARTIAL_PARTITION(Group.LASTING, LastingFaults::partialPartition),
    SEVERAL(Group.LASTING, LastingFaults::several),
    LAST_LINK(Group.LASTING, LastingFaults::lastLink),
    BRIEF(Group.BRIEF, stage -> BriefFaults.cause(stage, false)),
    BRIEF_WITH_VOTER_DOWN(Group.BRIEF, stage -> BriefFaults.cause(stage, true)),
    CUTS(Group.RECURRING, stage -> RecurringFaults.cause(stage, BriefFault.CUT)),
    PAUSES(Group.RECURRING, stage -> RecurringFaults.cause(stage, BriefFault.PAUSE)),
    BUSY_REPLICAS(Group.RECURRING, stage -> RecurringFaults.cause(stage, BriefFault.BUSY)),
    DISK_STALLS(Group.RECURRING, stage -> RecurringFaults.cause(stage, BriefFault.DISKS)),
    BUSY_LINKS(Group.RECURRING, stage -> RecurringFaults.cause(stage, BriefFault.LAG)),
    SLOW_LINKS(Group.SLOW, SlowFailovers::links),
    SLOW_DISKS(Group.SLOW, SlowFailovers::disks);

    /** The long outages among the lasting faults are rare, so those faults get two turns. */
    private static final List<Family> TURNS =
            Arrays.stream(values())
                    .flatMap(each ->
                            Collections.nCopies(each.group == Group.LASTING ? 2 : 1, each).stream())
                    .toList();

    private final Group group;

    @SuppressWarnings("ImmutableEnumChecker") // The scripts have no state.
    private final Consumer<Stage> script;

    Family(Group group, Consumer<Stage> script) {
        this.group = group;
        this.script = script;
    }

    static Family of(long seed) {
        return TURNS.get(Math.floorMod(seed, TURNS.size()));
    }

    Group group() {
        return group;
    }

    void cause(Stage stage) {
        script.accept(stage);
    }
}
