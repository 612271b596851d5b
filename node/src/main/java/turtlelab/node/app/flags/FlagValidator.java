package turtlelab.node.app.flags;

import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import turtlelab.common.flags.FlagKind;
import turtlelab.common.text.GoDuration;
import turtlelab.common.text.GoText;
import turtlelab.node.base.QuotationMarks;
import turtlelab.node.base.UrlSet;

/** A validator of flag values, with the errors of Go's flag package and etcd's own types. */
final class FlagValidator {
    private FlagValidator() {}

    /** The parse error for this value; empty if it is valid. */
    static Optional<String> parseError(FlagKind kind, String value) {
        return plainError(kind, value).map(it -> QuotationMarks.explain(value, it));
    }

    private static Optional<String> plainError(FlagKind kind, String value) {
        return switch (kind) {
            case TEXT, LIST -> Optional.empty();
            case BOOL -> unless(GoText.parseBool(value).isPresent(), "parse error");
            case UINT -> unless(!value.matches("[+-].*") && number(value).isPresent(), "parse error");
            case INT -> unless(number(value).isPresent(), "parse error");
            case DURATION -> unless(GoDuration.parse(value).isPresent(), "parse error");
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

    /** Go's syntax; a number such as 09, which is not octal, is read as decimal. */
    static OptionalLong number(String value) {
        var number = GoText.parseInt(value);
        return number.isEmpty() && value.matches("[+-]?[0-9]{1,18}") ? OptionalLong.of(Long.parseLong(value)) : number;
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
