package turtlelab.classroom.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;

/** A secret of 128 random bits, which {@code toString} does not reveal. */
public final class WebToken {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int BYTES = 16;

    private final String text;

    private WebToken(String text) {
        this.text = text;
    }

    public static WebToken generate() {
        var bits = new byte[BYTES];
        RANDOM.nextBytes(bits);
        return new WebToken(HexFormat.of().formatHex(bits));
    }

    /** Reads a stored token; empty if the text is none. */
    public static Optional<WebToken> parse(String text) {
        return text.matches("[0-9a-f]{" + 2 * BYTES + "}") ? Optional.of(new WebToken(text)) : Optional.empty();
    }

    public String text() {
        return text;
    }

    /** Compares in constant time. */
    public boolean matches(String offered) {
        return MessageDigest.isEqual(text.getBytes(UTF_8), offered.getBytes(UTF_8));
    }
}
