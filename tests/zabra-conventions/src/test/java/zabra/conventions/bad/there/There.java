package zabra.conventions.bad.there;

import zabra.conventions.bad.here.Here;

/** Knows the other package, too. */
public record There(Here here) {}
