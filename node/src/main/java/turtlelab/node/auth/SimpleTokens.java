package turtlelab.node.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.TimeSource;
import turtlelab.node.state.Command;
import turtlelab.node.state.StateView;
import turtlelab.node.state.auth.AuthInfo;

/**
 * A provider of simple tokens: sixteen letters, a dot, and the index of their login entry. The log
 * and memory hold only digests of the letters. Each member tracks a token's idle time by itself.
 */
public final class SimpleTokens implements TokenProvider {
    private static final String ALPHABET = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
    private static final int LETTERS = 16;
    private static final Pattern FORMAT = Pattern.compile("[a-zA-Z]{16}[.]([0-9]{1,18})");

    /** Beyond this the least recently used token is evicted; its client logs in again. */
    private static final int MAX_TOKENS = 20_000;

    /** In log entries; a member does not wait for a token that is further ahead. */
    private static final int MAX_LAG = 100_000;

    private final Duration ttl;
    private final TimeSource time;
    private final SecureRandom random = new SecureRandom();

    @GuardedBy("this")
    private final SequencedMap<Bytes, Login> logins = new LinkedHashMap<>();

    private record Login(AuthInfo authInfo, long expiryNanos) {}

    /** Creates a provider whose tokens expire after this idle time. */
    public SimpleTokens(Duration ttl, TimeSource time) {
        this.ttl = ttl;
        this.time = time;
    }

    /** Generates the secret part of a new token. */
    public String newSecret() {
        var letters = new StringBuilder();
        random.ints(LETTERS, 0, ALPHABET.length()).forEach(it -> letters.append(ALPHABET.charAt(it)));
        return letters.toString();
    }

    public static Bytes digest(String letters) {
        try {
            return Bytes.wrap(MessageDigest.getInstance("SHA-256").digest(letters.getBytes(UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    /** Registers the token of an applied login entry. */
    public synchronized void register(Command.LogIn entry) {
        logins.putLast(entry.digest(), new Login(entry.authInfo(), time.deadline(ttl)));
        if (logins.size() > MAX_TOKENS) {
            logins.pollFirstEntry();
        }
    }

    @Override
    public Optional<AuthInfo> authenticate(String token) {
        return token.indexOf('.') == LETTERS ? use(digest(token.substring(0, LETTERS))) : Optional.empty();
    }

    private synchronized Optional<AuthInfo> use(Bytes digest) {
        var login = logins.remove(digest);
        if (login == null || time.isPast(login.expiryNanos())) {
            return Optional.empty();
        }
        logins.putLast(digest, new Login(login.authInfo(), time.deadline(ttl)));
        return Optional.of(login.authInfo());
    }

    @Override
    public boolean mayBeAhead(String token, StateView state) {
        var form = FORMAT.matcher(token);
        long lag = form.matches() ? Long.parseLong(form.group(1)) - state.appliedIndex() : 0;
        return lag > 0 && lag < MAX_LAG;
    }
}
