package turtlelab.node.auth;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;

/**
 * A bcrypt hasher and verifier, as in etcd. A hash deliberately takes a tenth of a second, so recent matches are cached (as a digest with a per-process secret), and only a few are computed at a time. Thread-safe, but never call it on the apply thread.
 */
public final class Passwords {
    /** As in etcd. */
    public static final int USUAL_COST = 10;

    private static final int SALT_BYTES = 16;
    private static final int SECRET_BYTES = 32;
    private static final int MOST_REMEMBERED = 1000;
    private static final int AT_ONCE = 2;

    private final SecureRandom chance;
    private final int cost;
    private final byte[] secret = new byte[SECRET_BYTES];
    private final Semaphore turns;
    private final Map<String, String> remembered =
            new LinkedHashMap<>(16, 0.75f, true) {
                private static final long serialVersionUID = 1L;

                @Override
                protected boolean removeEldestEntry(Map.Entry<String, String> eldest) {
                    return size() > MOST_REMEMBERED;
                }
            };

    /**
 * Creates a hasher that draws salts from this source.
 */
    public Passwords(SecureRandom chance) {
        this(chance, USUAL_COST);
    }

    /** The same; each step of the cost doubles the work of a hash. */
    public Passwords(SecureRandom chance, int cost) {
        this(chance, cost, new Semaphore(AT_ONCE, true));
    }

    Passwords(SecureRandom chance, int cost, Semaphore turns) {
        this.turns = turns;
        this.cost = cost;
        this.chance = chance;
        chance.nextBytes(secret);
    }

    /**
 * Returns the salted hash to store for a password.
 */
    public String hash(String password) {
        var salt = new byte[SALT_BYTES];
        chance.nextBytes(salt);
        return OpenBSDBCrypt.generate("2a", bytes(password), salt, cost);
    }

    /**
 * Whether a password matches a hash. Callers wait in arrival order; their bounded thread pools limit the wait, so load delays the result but never changes it.
 */
    public boolean isRight(String password, String hash) throws InterruptedException {
        var digest = digest(password, hash);
        if (isRemembered(hash, digest)) {
            return true;
        }
        turns.acquire();
        try {
            // An earlier caller may have verified the same password during the wait.
            if (!isRemembered(hash, digest)
                    && !OpenBSDBCrypt.checkPassword(hash, bytes(password))) {
                return false;
            }
            synchronized (remembered) {
                remembered.put(hash, digest);
            }
            return true;
        } finally {
            turns.release();
        }
    }

    private boolean isRemembered(String hash, String digest) {
        synchronized (remembered) {
            return digest.equals(remembered.get(hash));
        }
    }

    private String digest(String password, String hash) {
        try {
            var sha = MessageDigest.getInstance("SHA-256");
            sha.update(secret);
            sha.update(bytes(hash));
            return HexFormat.of().formatHex(sha.digest(bytes(password)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
