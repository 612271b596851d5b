package turtlelab.node.app.flags;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import turtlelab.common.flags.FlagKind;
import turtlelab.common.flags.NodeFlag;
import turtlelab.common.text.GoText;
import turtlelab.common.yaml.ConfigKeys;

/** A converter from a value in etcd's YAML file to the text that its flag accepts. */
final class ConfigValue {
    private static final Set<String> WITH_COMMAS = Set.of(
            "initial-cluster",
            "host-whitelist",
            "peer-cert-allowed-cn",
            "peer-cert-allowed-hostname",
            "client-cert-allowed-hostname");

    /** Templates write large numbers like this: {@code 8.589934592e+09}. */
    private static final Pattern DECIMAL = Pattern.compile("[+-]?[0-9]{1,30}(\\.[0-9]{0,30})?([eE][+-]?[0-9]{1,2})?");

    private static final Pattern OCTAL = Pattern.compile("0[0-7]{1,30}");
    private static final Pattern HEXADECIMAL = Pattern.compile("0[xX][0-9a-fA-F]{1,30}");

    private ConfigValue() {}

    /**
     * The text; empty when nothing is set.
     *
     * @throws IllegalArgumentException with what is wrong, and what to write
     */
    static String of(NodeFlag flag, JsonNode value) {
        var written = value.isArray() ? joined(flag, value) : single(value);
        if (written.isEmpty()) {
            return written;
        }
        var text = asFlag(flag.kind(), written);
        var error = FlagValidator.parseError(flag.kind(), text);
        if (error.isPresent()) {
            throw new IllegalArgumentException(
                    "invalid value %s: %s".formatted(GoText.quoted(written), fix(flag.kind(), error.get())));
        }
        return text;
    }

    private static String single(JsonNode value) {
        if (value.isContainerNode()) {
            throw new IllegalArgumentException("it contains nested keys or lists: write its value after the colon");
        }
        return value.isNull() ? "" : value.asText().strip();
    }

    private static String joined(NodeFlag flag, JsonNode list) {
        if (list.size() > 1 && !takesSeveral(flag)) {
            throw new IllegalArgumentException("it takes one value, not a list");
        }
        return list.valueStream().map(ConfigValue::single).collect(Collectors.joining(","));
    }

    private static boolean takesSeveral(NodeFlag flag) {
        return switch (flag.kind()) {
            case LIST, URLS, CLIENT_URLS, ORIGINS -> true;
            default -> ConfigKeys.isList(flag.name()) || WITH_COMMAS.contains(flag.name());
        };
    }

    private static String asFlag(FlagKind kind, String text) {
        return switch (kind) {
            case BOOL -> bool(text);
            case UINT, INT -> integer(text).orElse(text);
            case DURATION -> integer(text).map(nanos -> nanos + "ns").orElse(text);
            default -> text;
        };
    }

    private static String bool(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "yes", "y", "on" -> "true";
            case "false", "no", "n", "off" -> "false";
            default -> text;
        };
    }

    /** Parses a number as YAML 1.1 does, like etcd. */
    private static Optional<String> integer(String text) {
        var digits = text.replace("_", "");
        if (OCTAL.matcher(digits).matches()) {
            return Optional.of(new BigInteger(digits, 8).toString());
        }
        if (HEXADECIMAL.matcher(digits).matches()) {
            return Optional.of(new BigInteger(digits.substring(2), 16).toString());
        }
        return Optional.of(digits)
                .filter(DECIMAL.asMatchPredicate())
                .map(it -> new BigDecimal(it).stripTrailingZeros())
                .filter(it -> it.scale() <= 0)
                .map(BigDecimal::toPlainString);
    }

    private static String fix(FlagKind kind, String error) {
        return switch (kind) {
            case BOOL -> "write true or false";
            case UINT -> "write a non-negative whole number, without a unit";
            case INT -> "write a whole number, without a unit";
            case DURATION -> "write a number of nanoseconds, such as 5000000000 for 5s";
            case CLUSTER_STATE -> "write new or existing";
            case FALLBACK -> "write exit or proxy";
            case PROXY -> "write 'off'";
            case TEXT, LIST, URLS, CLIENT_URLS, ORIGINS -> error;
        };
    }
}
