package turtlelab.node.snapshot;

import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** How much is made of the SHA-256 at the end of a snapshot. Refusals are in etcd's words. */
public enum Checksum {
    REQUIRED,
    /** The database of a stopped etcd has none. */
    IF_PRESENT,
    IGNORED;

    static final int BYTES = 32;

    /** A look at the content of a file. */
    interface Look<T> {
        T take() throws IOException;
    }

    /**
     * Compares a file with its checksum on a second thread, while the content is looked at. A wrong
     * checksum is told rather than what the look has stumbled over.
     */
    <T> T checkDuring(Source source, Look<T> look) throws IOException {
        if (this == REQUIRED && !source.hasChecksum()) {
            throw new SnapshotFile.Refused(
                    "snapshot missing hash but --skip-hash-check=false (a snapshot without it was"
                            + " cut; for the member/snap/db of a stopped etcd, give"
                            + " --skip-hash-check)");
        }
        if (this == IGNORED || !source.hasChecksum()) {
            return look.take();
        }
        var fault =
                CompletableFuture.supplyAsync(
                        () -> fault(source), Thread.ofPlatform().name("checksum")::start);
        T found;
        try {
            found = look.take();
        } catch (IOException e) {
            throw fault.join().orElse(e);
        }
        if (fault.join().isPresent()) {
            throw fault.join().orElseThrow();
        }
        return found;
    }

    private static Optional<IOException> fault(Source source) {
        try {
            compare(source);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(e);
        }
    }

    private static void compare(Source source) throws IOException {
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
