package turtlelab.common.base;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A parser for systemd's {@code EnvironmentFile=} format. It also accepts {@code export}, curly
 * quotes and a comment after a value. Unlike systemd, it rejects a quote that is never closed.
 */
public final class EnvFileParser {
    /** Includes the no-break space of text that was copied from a web page. */
    private static final String BLANK = "[ \\t\\r\\f\u00A0]";

    private static final Pattern BLANKS = pattern(BLANK + "*+");
    private static final Pattern SKIPPED_LINE = pattern("(?:[#;][^\\n]*|\\[[^\\n=]*)?(?:\\n|\\z)");
    private static final Pattern LEFT_SIDE = pattern("([^\\n=]*+)=");
    private static final Pattern REST_OF_LINE = pattern("[^\\n]*\\n?");
    private static final Pattern KEY = pattern("(?:export\\s+)?([A-Za-z_]\\w*)" + BLANK + "*");
    private static final Pattern END_OF_VALUE = pattern("(?:" + BLANK + "++(?:#[^\\n]*)?)?(?:\\n|\\z)");
    private static final Pattern DOUBLE_QUOTED = pattern("\"((?:[^\"\\\\]++|\\\\.)*+)\"");
    private static final Pattern CURLY_DOUBLE_QUOTED = pattern("[“”„‟]((?:[^\"“”„‟\\\\]++|\\\\.)*+)[\"“”„‟]");
    private static final Pattern SINGLE_QUOTED = pattern("'([^']*+)'");
    private static final Pattern CURLY_SINGLE_QUOTED = pattern("[‘’‚‛]([^'‘’‚‛]*+)['‘’‚‛]");
    private static final Pattern QUOTE = pattern("[\"“”„‟'‘’‚‛]");
    private static final Pattern CONTINUATION = pattern("\\\\(?:\\n|\\z)");
    private static final Pattern UNQUOTED = pattern("\\\\?(.)");

    private static final String UNKNOWN_ENCODING = "its characters are in an unknown encoding, save the file as UTF-8";

    private final DecodedText source;
    private final Matcher token;
    private int position;
    private int line = 1;

    private EnvFileParser(DecodedText source) {
        this.source = source;
        this.token = BLANKS.matcher(source.text().replace("\r\n", "\n"));
    }

    private static Pattern pattern(String text) {
        return Pattern.compile(text, Pattern.DOTALL);
    }

    /** One assignment and its line number, counted from 1. */
    public record Assignment(String key, String value, int line) {}

    /** Thrown for a line that cannot be parsed. */
    public static final class SyntaxException extends Exception {
        private static final long serialVersionUID = 1;

        private final int line;
        private final String key;

        private SyntaxException(int line, String key, String why) {
            super(why);
            this.line = line;
            this.key = key;
        }

        /** Counted from 1. */
        public int line() {
            return line;
        }

        /** The variable's name. Its value is left out, because it may be a secret. */
        public String key() {
            return key;
        }
    }

    /**
     * Parses all assignments in order; a key may repeat.
     *
     * @param ignored receives the number of each line that is not an assignment, comment or heading
     * @throws SyntaxException on an unclosed quote, or a value in an unknown encoding
     */
    public static List<Assignment> parse(DecodedText source, IntConsumer ignored) throws SyntaxException {
        return new EnvFileParser(source).assignments(ignored);
    }

    private List<Assignment> assignments(IntConsumer ignored) throws SyntaxException {
        var assignments = new ArrayList<Assignment>();
        while (position < token.regionEnd()) {
            int start = line;
            consume(BLANKS);
            if (!consume(SKIPPED_LINE)) {
                assignment(start).ifPresentOrElse(assignments::add, () -> ignored.accept(start));
            }
        }
        return assignments;
    }

    private Optional<Assignment> assignment(int start) throws SyntaxException {
        if (!consume(LEFT_SIDE)) {
            consume(REST_OF_LINE);
            return Optional.empty();
        }
        var name = token.group(1);
        var value = value().orElseThrow(() -> new SyntaxException(start, name, "not of the form KEY=\"value\""));
        var key = KEY.matcher(name);
        if (!key.matches()) {
            return Optional.empty();
        }
        if (!source.isReliable(value)) {
            throw new SyntaxException(start, name, UNKNOWN_ENCODING);
        }
        return Optional.of(new Assignment(key.group(1), value, start));
    }

    /** Any number of quoted parts, then at most one unquoted part. Empty at an unclosed quote. */
    private Optional<String> value() {
        var value = new StringBuilder();
        while (!consume(END_OF_VALUE)) {
            consume(BLANKS);
            if (consume(DOUBLE_QUOTED) || consume(CURLY_DOUBLE_QUOTED)) {
                value.append(token.group(1).replaceAll("\\\\(?:([\"\\\\$`])|\\n)", "$1"));
            } else if (consume(SINGLE_QUOTED) || consume(CURLY_SINGLE_QUOTED)) {
                value.append(token.group(1));
            } else if (consume(QUOTE)) {
                return Optional.empty();
            } else {
                return Optional.of(value + unquoted());
            }
        }
        return Optional.of(value.toString());
    }

    private String unquoted() {
        var value = new StringBuilder();
        while (!consume(END_OF_VALUE)) {
            if (!consume(CONTINUATION) && consume(UNQUOTED)) {
                value.append(token.group(1));
            }
        }
        return value.toString();
    }

    /** Advances past the pattern if the remaining text begins with it. */
    private boolean consume(Pattern pattern) {
        if (!token.usePattern(pattern).region(position, token.regionEnd()).lookingAt()) {
            return false;
        }
        position = token.end();
        line += (int) token.group().chars().filter(it -> it == '\n').count();
        return true;
    }
}
