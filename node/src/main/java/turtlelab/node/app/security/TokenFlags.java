package turtlelab.node.app.security;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import turtlelab.common.text.GoDuration;
import turtlelab.node.app.flags.ConfigException;
import turtlelab.node.app.flags.FlagSettings;
import turtlelab.node.auth.JwtSignMethod;
import turtlelab.node.auth.JwtTokens;
import turtlelab.node.auth.SimpleTokens;
import turtlelab.node.auth.TokenProvider;
import turtlelab.node.base.TimeSource;

/**
 * The parsed {@code --auth-token}: a token type and comma-separated options.
 *
 * @param kind {@code simple}, {@code jwt}, or empty for no tokens
 */
public record TokenFlags(String kind, Map<String, String> options, Duration ttl) {
    private static final Set<String> KNOWN = Set.of("sign-method", "priv-key", "pub-key", "ttl");
    private static final Duration DEFAULT_TTL = Duration.ofMinutes(5);

    static TokenFlags of(FlagSettings settings) throws ConfigException {
        var parts = List.of(settings.text("auth-token").split(",", -1));
        var options = new HashMap<String, String>();
        for (var part : parts.subList(1, parts.size())) {
            var pair = part.split("=", -1);
            if (pair.length != 2 || options.put(pair[0], pair[1]) != null) {
                throw invalid("write each option once, as NAME=VALUE");
            }
        }
        var ttl = switch (parts.getFirst()) {
            case "", "simple" -> Duration.ofSeconds(Math.min(settings.number("auth-token-ttl"), Integer.MAX_VALUE));
            case "jwt" -> checkedTtl(options);
            default -> throw invalid("the token type must be simple or jwt");
        };
        return new TokenFlags(parts.getFirst(), Map.copyOf(options), ttl.isPositive() ? ttl : DEFAULT_TTL);
    }

    private static Duration checkedTtl(Map<String, String> options) throws ConfigException {
        if (!JwtSignMethod.isKnown(options.getOrDefault("sign-method", ""))) {
            throw invalid("sign-method is RS, PS, ES or HS with 256, 384 or 512, such as RS256");
        }
        return GoDuration.parse(options.getOrDefault("ttl", "0s"))
                .orElseThrow(() -> invalid("ttl is a duration, such as 10m"));
    }

    private static ConfigException invalid(String fix) {
        return ConfigException.refused("auth: invalid auth options in --auth-token: " + fix);
    }

    List<String> warnings() {
        return options.keySet().stream()
                .filter(it -> !KNOWN.contains(it))
                .sorted()
                .map(it -> "unknown option of --auth-token: " + it)
                .toList();
    }

    /** Reads the keys. */
    Optional<TokenProvider> open(TimeSource time) {
        return switch (kind) {
            case "simple" -> Optional.of(new SimpleTokens(ttl, time));
            case "jwt" ->
                Optional.of(new JwtTokens(
                        JwtSignMethod.read(options.getOrDefault("sign-method", ""), file("priv-key"), file("pub-key")),
                        ttl,
                        time));
            default -> Optional.empty();
        };
    }

    private Optional<Path> file(String option) {
        return Optional.ofNullable(options.get(option)).map(Path::of);
    }
}
