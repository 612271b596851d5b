package turtlelab.classroom.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;

/**
 * A secret of 128 random bits, which {@code toString} does not reveal.
 */
public final class Token {
    private static final SecureRandom CHANCE = new SecureRandom();
    private static final int BYTES = 16;

    private final String text;

    private Token(String text) {
        this.text = text;
    }

    public static Token fresh() {
        var bits = new byte[BYTES];
        CHANCE.nextBytes(bits);
        return new Token(HexFormat.of().formatHex(bits));
    }

    public String text() {
        return text;
    }

    /**
 * Compares in constant time.
 */
    public boolean is(String offered) {
        return MessageDigest.isEqual(text.getBytes(UTF_8), offered.getBytes(UTF_8));
    }
}
