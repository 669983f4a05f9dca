package zabra.server.config;

/** Whether an empty directory is a new database, {@code db.autocreate}. */
enum Autocreate {
    TRUE,
    /** Only with a file {@code initialize}. */
    FALSE,
    /** Only if no voter of the ensemble has data. */
    AGREED
}
