package zabra.tools.subtree;

/** A merge that brings a past state back, and so has failed if it brings back only a part. */
public interface PastMerge extends Merge {
    /** What the plan leaves out. After the writes: what they have left out. */
    Leftovers leftovers();
}
