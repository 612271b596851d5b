package turtlelab.labctl.debug;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import turtlelab.common.text.Printable;

/**
 * A filter that removes credentials and users' data from text. It finds them by the name before
 * them, by their shape, and by the values that it has learned from settings. It needs no valid
 * syntax, and in doubt removes the rest of the line.
 */
public final class SecretRedactor {
    public static final String MARK = "[redacted]";

    /** Replacing a shorter value wherever it occurs would garble the text. */
    private static final int MIN_LEARNED_LENGTH = 6;

    private static final int MAX_LINE_LENGTH = 1000;

    private static final String SECRET_NAME =
            "(?:pass(?:word|wd|phrase)|secret|token|credential|jwt|authorization|auth.config)"
                    + "[\\w.-]{0,40}|(?:key|key.id|[_-]user|username|email|[_-]pass|_pwd)";

    /** The fields in which etcd's logs quote requests. */
    private static final String DATA_NAME = "value|\\bval|range_end|request content";

    private static final String SEPARATOR = "[\\\\\"']{0,4}[ \\t]*[:=]";

    private static final Pattern NAMED =
            Pattern.compile("(?i)(?:(?:%s|%s)%s|--(?:[\\w-]{0,40}(?:password|token|secret)|user|key) )(.*)"
                    .formatted(SECRET_NAME, DATA_NAME, SEPARATOR));

    /** Also a key whose end is cut off. */
    private static final Pattern PRIVATE_KEY =
            Pattern.compile("(?s)-----BEGIN [A-Z ]*PRIVATE KEY.*?(?:-----END [A-Z ]*-----|\\z)");

    /** Group 1 of each is the secret. */
    private static final List<Pattern> SHAPES = Stream.of(
                    "://(\\S+)@", // a URL's user and password
                    "(?i)proxy=(?!\\w+://)(\\S+)@",
                    "://[^\\s?]+\\?([^\\s\"']+)", // a signed URL's query
                    "://\\S+?/([0-9a-f]{32,})\\b", // a discovery token
                    "(?i)\\b(?:Bearer|Basic) ([\\w.~+/=-]{8,})",
                    "\\b(eyJ[\\w-]{8,}\\.[\\w.-]+)", // a JWT
                    "\\b(A[KS]IA[A-Z0-9]{16})\\b",
                    "^\\s*([A-Za-z0-9+/]{60,}={0,2})\\s*$", // a key without its first line
                    "\\s-u[= ]?(\\S+:.*)", // the short form of --user
                    "\\buser add [^:]*:(.*)",
                    "\\becho ([A-Za-z0-9+/=]{16,})", // a file on its way to a machine
                    "/v2/keys(/\\S+)",
                    "Path:\\\\?\"(/1/.*)") // a v2 key in etcd's log
            .map(Pattern::compile)
            .toList();

    /** Longest first, since one may contain another. */
    private final Set<String> learned =
            new TreeSet<>(Comparator.comparingInt(String::length).reversed().thenComparing(Comparator.naturalOrder()));

    /** A redactor that has learned the secrets among these variables. */
    static SecretRedactor knowing(Map<String, String> environment) {
        var redactor = new SecretRedactor();
        environment.forEach((name, value) -> redactor.learn(name + "=" + value));
        return redactor;
    }

    /** Remembers the secret values of these settings, to remove them where they have no name. */
    public void learn(String settings) {
        for (var line : settings.lines().map(SecretRedactor::shorten).toList()) {
            NAMED.matcher(line).results().map(it -> it.group(1)).forEach(this::learnValue);
            SHAPES.getFirst().matcher(line).results().map(it -> it.group(1)).forEach(this::learnValue);
        }
    }

    private void learnValue(String text) {
        var value = text.replaceAll("^[\\s\"']+|[\\s\"',}#]+$", "");
        Stream.of(value, value.substring(value.indexOf(':') + 1)) // USER:PASSWORD
                .filter(it -> it.length() >= MIN_LEARNED_LENGTH)
                .forEach(learned::add);
    }

    /** The text without secrets and control characters, and with lines of bounded length. */
    public String redact(String text) {
        var lines = new ArrayList<String>();
        int secretIndent = Integer.MAX_VALUE;
        for (var whole : PRIVATE_KEY.matcher(text).replaceAll(MARK).lines().toList()) {
            var line = Printable.line(shorten(whole).replace("\t", "    "));
            int indent = line.length() - line.stripLeading().length();
            if (indent > secretIndent || line.isBlank()) { // a YAML value of several lines
                lines.add(line.isBlank() ? "" : " ".repeat(indent) + MARK);
                continue;
            }
            var named = NAMED.matcher(line);
            boolean isSecret = named.find() && !named.group(1).matches("[\\s\"]*(true|false)[\\s\",]*");
            boolean startsLine = isSecret && line.substring(0, named.start(1)).matches("[\\s\"'-]*[\\w.-]+[\"' ]*:");
            secretIndent = startsLine ? indent : Integer.MAX_VALUE;
            lines.add(redactUnnamed(isSecret ? line.substring(0, named.start(1)) + " " + MARK : line));
        }
        return String.join("\n", lines);
    }

    private String redactUnnamed(String line) {
        var result = line;
        for (var secret : learned) {
            result = result.replace(secret, MARK);
        }
        for (var shape : SHAPES) {
            result = shape.matcher(result).replaceAll(SecretRedactor::withoutGroup);
        }
        return result;
    }

    private static String withoutGroup(MatchResult match) {
        var text = match.group();
        var before = text.substring(0, match.start(1) - match.start());
        return Matcher.quoteReplacement(before + MARK + text.substring(match.end(1) - match.start()));
    }

    /** Cuts between words, since half a secret has no shape. */
    private static String shorten(String line) {
        return line.length() <= MAX_LINE_LENGTH
                ? line
                : line.substring(0, line.lastIndexOf(' ', MAX_LINE_LENGTH) + 1) + "...";
    }
}
