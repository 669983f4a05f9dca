package zabra.interop.baddays;

/** The role of the harmed server when the harm begins. */
enum Role {
    LEADER,
    FOLLOWER,
    OBSERVER
}
