package turtlelab.drivers.cloud;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * A request signer for AWS Signature Version 4. The secret is never sent.
 *
 * @param scope the credential scope: {@code REGION/SERVICE}
 */
record AwsSigner(Credentials credentials, String scope) {
    private static final String ALGORITHM = "AWS4-HMAC-SHA256";
    private static final DateTimeFormatter DATE_FORMAT =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    /**
     * An AWS access key.
     *
     * @param session the session token; empty for a long-term key
     */
    record Credentials(String id, String secret, String session) {
        /** Reads the standard AWS variables; unset ones become empty strings. */
        static Credentials from(Map<String, String> environment) {
            return new Credentials(
                    environment.getOrDefault("AWS_ACCESS_KEY_ID", ""),
                    environment.getOrDefault("AWS_SECRET_ACCESS_KEY", ""),
                    environment.getOrDefault("AWS_SESSION_TOKEN", ""));
        }

        @Override
        public String toString() {
            return id;
        }
    }

    /** A request to sign, with headers sorted by lower-case name. */
    record Request(String method, String path, String query, SortedMap<String, String> headers, String body) {}

    /** Formats a time for {@code x-amz-date}. */
    static String date(Instant time) {
        return DATE_FORMAT.format(time);
    }

    /** Returns the {@code Authorization} header for a request that has an {@code x-amz-date}. */
    String sign(Request request) {
        var date = request.headers().getOrDefault("x-amz-date", "");
        var day = date.substring(0, date.indexOf('T'));
        var datedScope = "%s/%s/aws4_request".formatted(day, scope);
        var names = String.join(";", request.headers().keySet());
        var text = String.join("\n", ALGORITHM, date, datedScope, hash(canonical(request, names)));
        var key = ("AWS4" + credentials.secret()).getBytes(UTF_8);
        for (var part : datedScope.split("/", -1)) {
            key = hmac(key, part);
        }
        return "%s Credential=%s/%s, SignedHeaders=%s, Signature=%s"
                .formatted(
                        ALGORITHM,
                        credentials.id(),
                        datedScope,
                        names,
                        HexFormat.of().formatHex(hmac(key, text)));
    }

    private static String canonical(Request request, String names) {
        var headers = request.headers().entrySet().stream()
                .map(header -> header.getKey() + ":" + header.getValue().strip() + "\n")
                .collect(Collectors.joining());
        return String.join(
                "\n", request.method(), request.path(), request.query(), headers, names, hash(request.body()));
    }

    private static String hash(String text) {
        try {
            var digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8));
            return HexFormat.of().formatHex(digest);
        } catch (GeneralSecurityException e) { // every JDK has it
            throw new IllegalStateException(e);
        }
    }

    private static byte[] hmac(byte[] key, String text) {
        try {
            var mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            return mac.doFinal(text.getBytes(UTF_8));
        } catch (GeneralSecurityException e) { // every JDK has it
            throw new IllegalStateException(e);
        }
    }
}
