package turtlelab.classroom.room.roster;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.random.RandomGenerator;
import turtlelab.classroom.room.message.SeatMessage;
import turtlelab.classroom.web.WebException;

/**
 * A room's join code, with rate limits on wrong guesses. There are 887 million codes, and all
 * callers together get one guess a second: a day of guessing succeeds once in 10,000 times.
 */
public final class JoinCode {
    /** Omits characters that look alike from a distance. */
    private static final String ALPHABET = "23456789ABCDEFGHJKMNPQRSTUVWXYZ";

    private static final int HALF = 3;
    private static final int MAX_CALLERS = 1024;

    private final String code;
    private final RoomRateLimiter globalLimit = new RoomRateLimiter(100, Duration.ofSeconds(1));
    private final LinkedHashMap<InetAddress, RoomRateLimiter> callerLimits = new LinkedHashMap<>();

    public JoinCode(String code) {
        this.code = code;
    }

    static String generate(RandomGenerator random) {
        var code = new StringBuilder();
        random.ints(2 * HALF, 0, ALPHABET.length()).forEach(it -> code.append(ALPHABET.charAt(it)));
        return code.insert(HALF, '-').toString();
    }

    public String code() {
        return code;
    }

    /**
     * A rate-limited caller is refused even with the right code; otherwise guessing would be
     * unbounded.
     */
    public synchronized void verify(InetAddress caller, String given, long now) {
        var own = callerLimits.getOrDefault(caller, new RoomRateLimiter(10, Duration.ofSeconds(5)));
        if (!own.hasToken(now) || !globalLimit.hasToken(now)) {
            throw new WebException(SeatMessage.RATE_LIMITED, "too many wrong codes: try again in ten seconds");
        }
        if (MessageDigest.isEqual(normalize(code), normalize(given))) {
            return;
        }
        var _ = own.tryAcquire(now) && globalLimit.tryAcquire(now);
        callerLimits.putLast(caller, own);
        if (callerLimits.size() > MAX_CALLERS) {
            callerLimits.pollFirstEntry();
        }
        throw new WebException(403, "this is not the room's code: copy it from the trainer's screen");
    }

    private static byte[] normalize(String code) {
        var bare = code.replaceAll("[- ]", "").toUpperCase(Locale.ROOT);
        return bare.getBytes(StandardCharsets.UTF_8);
    }
}
