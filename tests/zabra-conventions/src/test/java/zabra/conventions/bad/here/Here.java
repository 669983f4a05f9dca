package zabra.conventions.bad.here;

import zabra.conventions.bad.there.There;

/** Knows the other package. */
public record Here(There there) {}
