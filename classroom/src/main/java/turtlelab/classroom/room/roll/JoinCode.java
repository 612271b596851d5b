package turtlelab.classroom.room.roll;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.random.RandomGenerator;
import turtlelab.classroom.room.message.Message;
import turtlelab.classroom.web.Refusal;

/**
 * A room's join code, with rate limits on wrong guesses. There are 887 million codes, and all callers together get one guess a second: a day of guessing succeeds once in 10,000 times.
 */
final class JoinCode {
    /**
 * Omits characters that look alike from a distance.
 */
    private static final String LETTERS = "23456789ABCDEFGHJKMNPQRSTUVWXYZ";

    private static final int HALF = 3;
    private static final int MOST_CALLERS = 1024;

    private final String code;
    private final Allowance ofAll = new Allowance(100, Duration.ofSeconds(1));
    private final LinkedHashMap<InetAddress, Allowance> ofEach = new LinkedHashMap<>();

    JoinCode(String code) {
        this.code = code;
    }

    static String draw(RandomGenerator chance) {
        var code = new StringBuilder();
        chance.ints(2 * HALF, 0, LETTERS.length()).forEach(it -> code.append(LETTERS.charAt(it)));
        return code.insert(HALF, '-').toString();
    }

    String code() {
        return code;
    }

    /**
 * A rate-limited caller is refused even with the right code; otherwise guessing would be unbounded.
 */
    void pass(InetAddress caller, String given, long now) {
        var own = ofEach.getOrDefault(caller, new Allowance(10, Duration.ofSeconds(5)));
        if (!own.isLeft(now) || !ofAll.isLeft(now)) {
            throw new Refusal(Message.TOO_OFTEN, "too many wrong codes: try again in ten seconds");
        }
        if (MessageDigest.isEqual(letters(code), letters(given))) {
            return;
        }
        var _ = own.take(now) && ofAll.take(now);
        ofEach.putLast(caller, own);
        if (ofEach.size() > MOST_CALLERS) {
            ofEach.pollFirstEntry();
        }
        throw new Refusal(403, "this is not the room's code: copy it from the teacher's screen");
    }

    private static byte[] letters(String code) {
        var bare = code.replaceAll("[- ]", "").toUpperCase(Locale.ROOT);
        return bare.getBytes(StandardCharsets.UTF_8);
    }
}
