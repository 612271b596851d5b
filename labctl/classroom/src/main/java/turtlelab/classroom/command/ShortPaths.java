package turtlelab.classroom.command;

/** The spelling of a lab's files in the command box, which the {@link AllowList} turns back into paths. */
public final class ShortPaths {
    private ShortPaths() {}

    public static String apply(String text, String scratch, String certs) {
        return text.replace(scratch + "/", "").replace(certs + "/", "certs/");
    }
}
