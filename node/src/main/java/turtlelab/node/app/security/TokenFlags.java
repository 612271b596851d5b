package turtlelab.node.app.security;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import turtlelab.node.app.flags.ConfigFailure;
import turtlelab.node.app.flags.GoDuration;
import turtlelab.node.app.flags.Settings;
import turtlelab.node.auth.SignMethod;
import turtlelab.node.auth.SignedTokens;
import turtlelab.node.auth.SimpleTokens;
import turtlelab.node.auth.Tokens;
import turtlelab.node.base.Time;

/**
 * The parsed {@code --auth-token}: a token type and comma-separated options.
 * @param kind {@code simple}, {@code jwt}, or empty for no tokens
 */
public record TokenFlags(String kind, Map<String, String> options, Duration life) {
    private static final Set<String> KNOWN = Set.of("sign-method", "priv-key", "pub-key", "ttl");
    private static final Duration USUAL_LIFE = Duration.ofMinutes(5);

    static TokenFlags of(Settings settings) throws ConfigFailure {
        var words = List.of(settings.text("auth-token").split(",", -1));
        var options = new HashMap<String, String>();
        for (var word : words.subList(1, words.size())) {
            var pair = word.split("=", -1);
            if (pair.length != 2 || options.put(pair[0], pair[1]) != null) {
                throw invalid("write each option once, as NAME=VALUE");
            }
        }
        var life =
                switch (words.getFirst()) {
                    case "", "simple" ->
                            Duration.ofSeconds(
                                    Math.min(settings.number("auth-token-ttl"), Integer.MAX_VALUE));
                    case "jwt" -> checkedLife(options);
                    default -> throw invalid("it begins with simple or jwt");
                };
        return new TokenFlags(
                words.getFirst(), Map.copyOf(options), life.isPositive() ? life : USUAL_LIFE);
    }

    private static Duration checkedLife(Map<String, String> options) throws ConfigFailure {
        if (!SignMethod.isKnown(options.getOrDefault("sign-method", ""))) {
            throw invalid("sign-method is RS, PS, ES or HS with 256, 384 or 512, such as RS256");
        }
        return GoDuration.parse(options.getOrDefault("ttl", "0s"))
                .orElseThrow(() -> invalid("ttl is a duration, such as 10m"));
    }

    private static ConfigFailure invalid(String cure) {
        return ConfigFailure.refused("auth: invalid auth options in --auth-token: " + cure);
    }

    List<String> warnings() {
        return options.keySet().stream()
                .filter(it -> !KNOWN.contains(it))
                .sorted()
                .map(it -> "unknown option of --auth-token: " + it)
                .toList();
    }

    /** Reads the keys. */
    Optional<Tokens> open(Time time) {
        return switch (kind) {
            case "simple" -> Optional.of(new SimpleTokens(life, time));
            case "jwt" ->
                    Optional.of(
                            new SignedTokens(
                                    SignMethod.read(
                                            options.getOrDefault("sign-method", ""),
                                            file("priv-key"),
                                            file("pub-key")),
                                    life,
                                    time));
            default -> Optional.empty();
        };
    }

    private Optional<Path> file(String option) {
        return Optional.ofNullable(options.get(option)).map(Path::of);
    }
}
