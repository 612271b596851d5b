package turtlelab.node.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import turtlelab.node.base.Bytes;
import turtlelab.node.base.Time;
import turtlelab.node.state.Command;
import turtlelab.node.state.StateView;
import turtlelab.node.state.auth.Asker;

/**
 * A provider of simple tokens: sixteen letters, a dot, and the index of their login entry. The log and memory hold only digests of the letters. Each member tracks a token's idle time by itself.
 */
public final class SimpleTokens implements Tokens {
    private static final String ALPHABET = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
    private static final int LETTERS = 16;
    private static final Pattern FORM = Pattern.compile("[a-zA-Z]{16}[.]([0-9]{1,18})");

    /**
 * Beyond this the least recently used token is evicted; its client logs in again.
 */
    private static final int MOST = 20_000;

    /**
 * In log entries; a member does not wait for a token that is further ahead.
 */
    private static final int LONGEST_LAG = 100_000;

    private final Duration life;
    private final Time time;
    private final SecureRandom chance = new SecureRandom();
    private final SequencedMap<Bytes, Login> logins = new LinkedHashMap<>();

    private record Login(Asker asker, long endNanos) {}

    /**
 * Creates a provider whose tokens expire after this idle time.
 */
    public SimpleTokens(Duration life, Time time) {
        this.life = life;
        this.time = time;
    }

    /**
 * Generates the secret part of a new token.
 */
    public String draw() {
        var letters = new StringBuilder();
        chance.ints(LETTERS, 0, ALPHABET.length())
                .forEach(it -> letters.append(ALPHABET.charAt(it)));
        return letters.toString();
    }

    public static Bytes digest(String letters) {
        try {
            return Bytes.wrap(MessageDigest.getInstance("SHA-256").digest(letters.getBytes(UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    /**
 * Registers the token of an applied login entry.
 */
    public synchronized void learn(Command.LogIn entry) {
        logins.putLast(entry.digest(), new Login(entry.asker(), time.deadline(life)));
        if (logins.size() > MOST) {
            logins.pollFirstEntry();
        }
    }

    @Override
    public Optional<Asker> holder(String token) {
        return token.indexOf('.') == LETTERS
                ? use(digest(token.substring(0, LETTERS)))
                : Optional.empty();
    }

    private synchronized Optional<Asker> use(Bytes digest) {
        var login = logins.remove(digest);
        if (login == null || time.isPast(login.endNanos())) {
            return Optional.empty();
        }
        logins.putLast(digest, new Login(login.asker(), time.deadline(life)));
        return Optional.of(login.asker());
    }

    @Override
    public boolean mayBeAhead(String token, StateView state) {
        var form = FORM.matcher(token);
        long lag = form.matches() ? Long.parseLong(form.group(1)) - state.appliedIndex() : 0;
        return lag > 0 && lag < LONGEST_LAG;
    }
}
