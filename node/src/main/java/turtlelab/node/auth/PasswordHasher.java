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
 * A bcrypt hasher and verifier, as in etcd. A hash deliberately takes a tenth of a second, so
 * recent matches are cached (as a digest with a per-process secret), and only a few are computed at
 * a time. Thread-safe, but never call it on the apply thread.
 */
public final class PasswordHasher {
    /** As in etcd. */
    public static final int DEFAULT_COST = 10;

    private static final int SALT_BYTES = 16;
    private static final int SECRET_BYTES = 32;
    private static final int MAX_CACHED = 1000;
    private static final int MAX_CONCURRENT = 2;

    private final SecureRandom random;
    private final int cost;
    private final byte[] secret = new byte[SECRET_BYTES];
    private final Semaphore permits;
    private final Map<String, String> cache = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, String> eldest) {
            return size() > MAX_CACHED;
        }
    };

    /** Creates a hasher that draws salts from this source. */
    public PasswordHasher(SecureRandom random) {
        this(random, DEFAULT_COST);
    }

    /** The same; each step of the cost doubles the work of a hash. */
    public PasswordHasher(SecureRandom random, int cost) {
        this(random, cost, new Semaphore(MAX_CONCURRENT, true));
    }

    PasswordHasher(SecureRandom random, int cost, Semaphore permits) {
        this.permits = permits;
        this.cost = cost;
        this.random = random;
        random.nextBytes(secret);
    }

    /** Returns the salted hash to store for a password. */
    public String hash(String password) {
        var salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        return OpenBSDBCrypt.generate("2a", bytes(password), salt, cost);
    }

    /**
     * Whether a password matches a hash. Callers wait in arrival order; their bounded thread pools
     * limit the wait, so load delays the result but never changes it.
     */
    public boolean matches(String password, String hash) throws InterruptedException {
        var digest = digest(password, hash);
        if (isCached(hash, digest)) {
            return true;
        }
        permits.acquire();
        try {
            // An earlier caller may have verified the same password during the wait.
            if (!isCached(hash, digest) && !OpenBSDBCrypt.checkPassword(hash, bytes(password))) {
                return false;
            }
            synchronized (cache) {
                cache.put(hash, digest);
            }
            return true;
        } finally {
            permits.release();
        }
    }

    private boolean isCached(String hash, String digest) {
        synchronized (cache) {
            return digest.equals(cache.get(hash));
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
