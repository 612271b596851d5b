package turtlelab.node.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.List;
import java.util.regex.Pattern;
import turtlelab.node.base.Bytes;

/** A detector that describes a file that is not a snapshot, from its first bytes. */
final class FileTypeDetector {
    /** The number of bytes inspected. */
    static final int HEADER_BYTES = 512;

    private record Signature(String header, String description) {}

    private static final List<Signature> SIGNATURES = List.of(
            new Signature("\\z", "it is empty"),
            new Signature("H:2,", "it is the state file of a turtled: name the data dir that holds it"),
            new Signature(
                    "Salted__|U2FsdGVkX1|age-encryption\\.org/|-----BEGIN (AGE|PGP)"
                            + "|\\x8c\\x0d\\x04|\\x85..\\x03|\\x84.\\x03",
                    "it is encrypted: decrypt it first"),
            new Signature(
                    "\\x1f\\x8b|PK\\x03\\x04|\\xfd7zXZ|\\x28\\xb5\\x2f\\xfd|BZh|.{257}ustar",
                    "it is compressed or an archive: unpack it first"));

    private FileTypeDetector() {}

    static String describe(Bytes header) {
        var text = new String(header.raw(), ISO_8859_1);
        return SIGNATURES.stream()
                .filter(it -> Pattern.compile(it.header(), Pattern.DOTALL)
                        .matcher(text)
                        .lookingAt())
                .map(Signature::description)
                .findFirst()
                .orElse("it is not an etcd or turtled snapshot, or it is encrypted, or its header is damaged");
    }
}
