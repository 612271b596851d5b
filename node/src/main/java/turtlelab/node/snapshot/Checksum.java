package turtlelab.node.snapshot;

import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;

/** How much is made of the SHA-256 at the end of a snapshot. Refusals are in etcd's words. */
public enum Checksum {
    REQUIRED,
    /** The database of a stopped etcd has none. */
    IF_PRESENT,
    IGNORED;

    static final int BYTES = 32;

    /** What is wrong with a file that has none. */
    void checkMissing() throws SnapshotFile.Refused {
        if (this == REQUIRED) {
            throw new SnapshotFile.Refused(
                    "snapshot missing hash but --skip-hash-check=false (a snapshot without it was"
                            + " cut; for the member/snap/db of a stopped etcd, give"
                            + " --skip-hash-check)");
        }
    }

    /** Compares the one that a file has with its content. */
    void check(Source source) throws IOException {
        if (this == IGNORED) {
            return;
        }
        var digest = sha256();
        source.forEachPiece(digest::update);
        var expected = source.bytes(source.contentBytes(), BYTES).raw();
        var got = digest.digest();
        if (!MessageDigest.isEqual(expected, got)) {
            throw new SnapshotFile.Refused(
                    "expected sha256 %s, got %s".formatted(go(expected), go(got)));
        }
    }

    static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    /** Bytes as Go prints them. */
    private static String go(byte[] bytes) {
        var numbers = new int[bytes.length];
        Arrays.setAll(numbers, i -> bytes[i] & 0xff);
        return Arrays.toString(numbers).replace(",", "");
    }
}
