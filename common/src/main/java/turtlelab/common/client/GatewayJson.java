package turtlelab.common.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Base64;
import java.util.Map;

/** The gateway's encoding of bytes and 64-bit numbers. */
final class GatewayJson {

    /** As a key, the first one; as a range's end, no end. */
    private static final String ZERO_BYTE = "AA==";

    private GatewayJson() {}

    static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    static String decode(String base64) {
        return new String(Base64.getDecoder().decode(base64), UTF_8);
    }

    /** The fields that select all keys with this prefix, which may be empty. */
    static Map<String, String> prefixRange(String prefix) {
        if (prefix.isEmpty()) {
            return Map.of("key", ZERO_BYTE, "range_end", ZERO_BYTE);
        }
        var end = prefix.getBytes(UTF_8);
        end[end.length - 1]++; // UTF-8 has no byte 0xff
        return Map.of("key", encode(prefix), "range_end", Base64.getEncoder().encodeToString(end));
    }

    /** The gateway writes 64-bit numbers as text, and leaves zeros out. */
    static long unsigned(JsonNode number) {
        var text = number.asText();
        return text.matches("\\d{1,20}") ? Long.parseUnsignedLong(text) : 0;
    }
}
