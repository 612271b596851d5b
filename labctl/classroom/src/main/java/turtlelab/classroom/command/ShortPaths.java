package turtlelab.classroom.command;

import java.util.regex.Pattern;

/** The spelling of a lab's files in the command box, which the {@link AllowList} turns back into paths. */
public final class ShortPaths {
    private ShortPaths() {}

    /** A node's TLS files are copies of those in {@code certs}, which is where a seat may read them. */
    public static String apply(String text, String scratch, String certs) {
        var lab = certs.replaceFirst("/[^/]*$", "");
        return text.replace(scratch + "/", "")
                .replace(scratch, "your folder")
                .replace(certs + "/", "certs/")
                .replaceAll(Pattern.quote(lab) + "/[\\w-]+/tls/", "certs/")
                .replace(lab + "/incident.d/", "");
    }
}
