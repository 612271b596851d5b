package turtlelab.node.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.List;
import java.util.regex.Pattern;
import turtlelab.node.base.Bytes;

/**
 * A detector that describes a file that is not a snapshot, from its first bytes.
 */
final class ForeignFile {
    /**
 * The number of bytes inspected.
 */
    static final int FRONT = 512;

    private record Kind(String front, String words) {}

    private static final List<Kind> KINDS =
            List.of(
                    new Kind("\\z", "it is empty"),
                    new Kind(
                            "Salted__|U2FsdGVkX1|age-encryption\\.org/|-----BEGIN (AGE|PGP)"
                                    + "|\\x8c\\x0d\\x04|\\x85..\\x03|\\x84.\\x03",
                            "it is encrypted: decrypt it first"),
                    new Kind(
                            "\\x1f\\x8b|PK\\x03\\x04|\\xfd7zXZ|\\x28\\xb5\\x2f\\xfd"
                                    + "|BZh|.{257}ustar",
                            "it is compressed or an archive: unpack it first"));

    private ForeignFile() {}

    static String what(Bytes front) {
        var text = new String(front.raw(), ISO_8859_1);
        return KINDS.stream()
                .filter(it -> Pattern.compile(it.front(), Pattern.DOTALL).matcher(text).lookingAt())
                .map(Kind::words)
                .findFirst()
                .orElse(
                        "it is not an etcd or turtled snapshot, or it is encrypted, or its header is damaged");
    }
}
