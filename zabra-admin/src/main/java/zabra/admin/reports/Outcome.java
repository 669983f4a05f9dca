package zabra.admin.reports;

/** A reply that says itself whether the operation has succeeded. */
public interface Outcome {

    boolean succeeded();
}
