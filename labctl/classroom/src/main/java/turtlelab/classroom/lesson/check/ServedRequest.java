package turtlelab.classroom.lesson.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import turtlelab.classroom.command.RequestType;

/**
 * A v3 request that a node has served, for any client.
 *
 * @param method the gRPC method, such as {@code Put}
 * @param ok whether a key-value request got a response without an error
 * @param content a key-value request in protobuf text, without values
 */
public record ServedRequest(String node, String method, boolean ok, String content) {

    private static final String QUOTED = "\"((?:[^\"\\\\]++|\\\\.)*+)\"";
    private static final Pattern RANGE =
            Pattern.compile("(?:^|request_\\w+:<)key:" + QUOTED + "(?: range_end:" + QUOTED + ")?");
    private static final Pattern REVISION_COMPARE =
            Pattern.compile("compare:<target:(?:MOD|CREATE) key:" + QUOTED + " \\w+_revision:(\\d+)");
    private static final Pattern ABSENCE_COMPARE = Pattern.compile("compare:<key:" + QUOTED + " version:(0)");
    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-3][0-7]{2}|x[0-9a-f]{2}|u[0-9a-f]{4}|.)");

    private static final Pattern TOKEN = Pattern.compile(QUOTED + "|[{}]|\\s+");

    /** The placeholder for an observation without a request. */
    public static final ServedRequest NONE = new ServedRequest("", "", false, "");

    /** Respells the text of etcd 3.7, which has braces and, depending on the build, two spaces between fields. */
    public ServedRequest {
        content = TOKEN.matcher(content).replaceAll(it -> switch (it.group().charAt(0)) {
            case '"' -> Matcher.quoteReplacement(it.group());
            case '{' -> "<";
            case '}' -> ">";
            default -> " ";
        });
    }

    /** Whether it is of this kind. A transaction also counts as the operations in it. */
    boolean is(String kind) {
        return RequestType.methodOf(kind).equals(Optional.of(method))
                || switch (kind) {
                    case "write" -> is("put") || is("del");
                    case "put" -> content.contains("request_put:<");
                    case "del" -> content.contains("request_delete_range:<");
                    case "get" -> content.contains("request_range:<");
                    default -> false;
                };
    }

    /** Whether it reads or writes this key, alone or in a range. */
    boolean covers(String key) {
        return RANGE.matcher(content).results().anyMatch(it -> {
            var from = unescape(it.group(1));
            var end = it.group(2) == null ? from + "\0" : unescape(it.group(2));
            return from.compareTo(key) <= 0 && (end.equals("\0") || key.compareTo(end) < 0);
        });
    }

    boolean isSerializable() {
        return content.contains(" serializable:true");
    }

    /**
     * Its comparisons of a key's create or mod revision, each as {@code KEY = REVISION}.
     * A version of 0 means that the key is absent, as a revision of 0 does.
     */
    List<String> guards() {
        return Stream.of(REVISION_COMPARE, ABSENCE_COMPARE)
                .flatMap(it -> it.matcher(content).results())
                .map(it -> unescape(it.group(1)) + " = " + it.group(2))
                .toList();
    }

    /** A phrase for the participant. */
    String describe() {
        var keys = RANGE.matcher(content)
                .results()
                .map(it -> " of `" + it.group(1).replace('`', '\'') + "`")
                .findFirst();
        return (isSerializable() ? "a serializable " : "a ")
                + method
                + keys.orElse("")
                + " at "
                + node
                + (content.isEmpty() ? "" : ok ? " (answered)" : " (failed)");
    }

    /** Up to etcd 3.6, each byte beyond printable ASCII is octal. 3.7 keeps printable UTF-8, and has hexadecimal. */
    private static String unescape(String text) {
        var bytes = ESCAPE.matcher(toByteChars(text)).replaceAll(it -> Matcher.quoteReplacement(decode(it.group(1))));
        return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), UTF_8);
    }

    private static String decode(String escape) {
        if (escape.matches("[xu].+")) {
            var character = Character.toString(Integer.parseInt(escape.substring(1), 16));
            return escape.startsWith("x") ? character : toByteChars(character);
        }
        return escape.matches("[0-7]{3}|[nrt]") ? ("\\" + escape).translateEscapes() : escape;
    }

    /** Returns one character for each byte of the text's UTF-8. */
    private static String toByteChars(String text) {
        return new String(text.getBytes(UTF_8), StandardCharsets.ISO_8859_1);
    }
}
