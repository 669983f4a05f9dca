package zabra.admin.reports;

/** One event of a server's timeline. The time is in milliseconds since the epoch. */
public record TimelineEntry(long time, String kind, String text) {}
