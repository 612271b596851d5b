package turtlelab.node.auth;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import turtlelab.common.base.Json;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.TimeSource;
import turtlelab.node.state.StateView;
import turtlelab.node.state.auth.AuthInfo;

/** A provider of JSON Web Tokens. The node's flag selects the algorithm, never the token. */
public final class JwtTokens implements TokenProvider {
    private static final int MAX_CACHED = 10_000;
    private final JwtSignMethod method;
    private final Duration ttl;
    private final TimeSource time;

    /** A cache by token digest: verifying a signature takes longer than a put. */
    private final Map<Bytes, Claims> verified = new ConcurrentHashMap<>();

    private record Claims(AuthInfo authInfo, long notBeforeSeconds, long expirySeconds) {
        boolean isValidAt(long seconds) {
            return notBeforeSeconds <= seconds && seconds <= expirySeconds;
        }
    }

    public JwtTokens(JwtSignMethod method, Duration ttl, TimeSource time) {
        this.method = method;
        this.ttl = ttl;
        this.time = time;
    }

    /** Empty on a member that has only the public key. */
    public Optional<String> issue(String user, long revision) {
        long expiry = time.now().plus(ttl).getEpochSecond();
        return method.sign(Map.of("username", user, "revision", revision, "exp", expiry));
    }

    @Override
    public Optional<AuthInfo> authenticate(String token) {
        if (verified.size() > MAX_CACHED) {
            verified.clear();
        }
        return Optional.ofNullable(verified.computeIfAbsent(
                        SimpleTokens.digest(token), _ -> claims(token).orElse(null)))
                .filter(it -> it.isValidAt(time.now().getEpochSecond()))
                .map(Claims::authInfo);
    }

    @Override
    public boolean mayBeAhead(String token, StateView state) {
        var accounts = state.accounts();
        return authenticate(token)
                .filter(it -> it.revision() > accounts.revision())
                .isPresent();
    }

    private Optional<Claims> claims(String token) {
        return method.verify(token).map(Json::read).flatMap(JwtTokens::claims);
    }

    private static Optional<Claims> claims(JsonNode json) {
        var user = json.path("username");
        var revision = json.path("revision");
        var expiry = json.path("exp");
        var notBefore = json.path("nbf");
        return user.isTextual() && revision.isNumber() && isOptionalTime(expiry) && isOptionalTime(notBefore)
                ? Optional.of(new Claims(
                        new AuthInfo(AuthInfo.Method.JWT, user.asText(), revision.asLong()),
                        notBefore.asLong(Long.MIN_VALUE),
                        expiry.asLong(Long.MAX_VALUE)))
                : Optional.empty();
    }

    private static boolean isOptionalTime(JsonNode claim) {
        return claim.isMissingNode() || claim.isNumber();
    }
}
