package turtlelab.node.app.flags;

import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import turtlelab.node.base.QuotationMarks;
import turtlelab.node.base.UrlSet;

/** The type of a flag's value, with the parse errors of Go's flag package and etcd's own types. */
public enum FlagKind {
    TEXT,
    /** May be repeated; split at commas, semicolons and spaces. */
    LIST,
    BOOL,
    /** Zero or a positive whole number. */
    UINT,
    INT,
    /** Go's form: {@code 100ms}, {@code 1h30m}. */
    DURATION,
    /** A comma-separated list of URLs; may be empty. */
    URLS,
    /** The same, but Unix socket URLs are also allowed. */
    CLIENT_URLS,
    /** A comma-separated list of URLs and {@code *}. */
    ORIGINS,
    /** {@code new} or {@code existing}. */
    CLUSTER_STATE,
    /** {@code exit} or {@code proxy}. */
    FALLBACK,
    /** {@code off}, {@code readonly} or {@code on}. */
    PROXY;

    private static final Set<String> TRUE = Set.of("1", "t", "T", "TRUE", "true", "True");
    private static final Set<String> FALSE = Set.of("0", "f", "F", "FALSE", "false", "False");

    /** The parse error for this value; empty if it is valid. */
    public Optional<String> parseError(String value) {
        return plainError(value).map(it -> QuotationMarks.explain(value, it));
    }

    private Optional<String> plainError(String value) {
        return switch (this) {
            case TEXT, LIST -> Optional.empty();
            case BOOL -> unless(TRUE.contains(value) || FALSE.contains(value), "parse error");
            case UINT -> unless(value.matches("[0-9]{1,18}"), "parse error");
            case INT -> unless(value.matches("[+-]?[0-9]{1,18}"), "parse error");
            case DURATION -> unless(GoDurationParser.parse(value).isPresent(), "parse error");
            case URLS -> urlError(value, UrlSet::parse);
            case CLIENT_URLS -> urlError(value, UrlSet::forClients);
            case ORIGINS ->
                    Arrays.stream(value.split(",", -1))
                            .filter(each -> !each.equals("*"))
                            .flatMap(each -> urlError(each, UrlSet::parse).stream())
                            .findFirst();
            case CLUSTER_STATE -> oneOf(value, "new", "existing");
            case FALLBACK -> oneOf(value, "exit", "proxy");
            case PROXY -> oneOf(value, "off", "readonly", "on");
        };
    }

    /** Parses one of Go's spellings of a boolean. */
    public static boolean parseBoolean(String value) {
        return TRUE.contains(value);
    }

    private static Optional<String> urlError(String value, Consumer<String> parser) {
        if (value.isEmpty()) {
            return Optional.empty();
        }
        try {
            parser.accept(value);
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private static Optional<String> oneOf(String value, String... allowed) {
        return unless(Set.of(allowed).contains(value), "invalid value");
    }

    private static Optional<String> unless(boolean good, String parseError) {
        return good ? Optional.empty() : Optional.of(parseError);
    }
}
