package turtlelab.common.base;

import java.util.regex.Pattern;

/** A remover of the typographic quotes that word processors and chat programs insert. */
public final class CurlyQuotes {

    private static final String DOUBLE = "[“”„‟]";
    private static final String SINGLE = "[‘’‚‛]";
    private static final Pattern QUOTED =
            Pattern.compile("(?s)" + around(DOUBLE, "text") + "|" + around(SINGLE, "other"));

    private CurlyQuotes() {}

    private static String around(String mark, String name) {
        return mark + "(?<" + name + ">.*)" + mark;
    }

    /** Strips enclosing curly quotes; other text is returned unchanged. */
    public static String strip(String text) {
        var quoted = QUOTED.matcher(text);
        if (!quoted.matches()) {
            return text;
        }
        var between = quoted.group("text");
        return between == null ? quoted.group("other") : between;
    }
}
