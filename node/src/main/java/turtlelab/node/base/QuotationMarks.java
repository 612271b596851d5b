package turtlelab.node.base;

import java.util.regex.Pattern;

/**
 * A hint for stray quotation marks in a value: env files of containers and services keep those that
 * a shell would remove.
 */
public final class QuotationMarks {
    private static final Pattern ANY = Pattern.compile("[\"'`“”„‘’‚«»]");

    private QuotationMarks() {}

    /** Prefixes the error with its likely cause if the value contains quotation marks. */
    public static String explain(String value, String error) {
        return ANY.matcher(value).find()
                ? "leave out the quotation marks, they count as part of the value (%s)".formatted(error)
                : error;
    }
}
