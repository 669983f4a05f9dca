package zabra.cli.launcher;

/** The arguments that bin/launcher/secrets.sh has moved from the command line into variables. */
public final class HiddenArguments {
    private static final String HIDDEN = "***";
    private static final String VARIABLE = "ZABRA_SECRET_";

    private HiddenArguments() {}

    /** The arguments as the user has given them. */
    public static String[] restore(String[] args) {
        String[] given = args.clone();
        for (int i = 0; i < given.length; i++) {
            if (given[i].equals(HIDDEN)) {
                given[i] = System.getenv().getOrDefault(VARIABLE + i, HIDDEN);
            }
        }
        return given;
    }
}
