package turtlelab.node.snapshot;

import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A policy for the SHA-256 at the end of a snapshot. Errors use etcd's texts.
 */
public enum Checksum {
    REQUIRED,
    /** The database of a stopped etcd has none. */
    IF_PRESENT,
    IGNORED;

    static final int BYTES = 32;

    /**
 * A read of a file's content.
 */
    interface Look<T> {
        T take() throws IOException;
    }

    /**
 * Verifies the checksum on a second thread while the content is read. A checksum mismatch takes precedence over a read error.
 */
    <T> T checkDuring(Source source, Look<T> look) throws IOException {
        if (this == REQUIRED && !source.hasChecksum()) {
            throw new SnapshotFile.Refused(
                    "snapshot missing hash but --skip-hash-check=false (the snapshot is truncated; for the member/snap/db of a stopped etcd, pass --skip-hash-check)");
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
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }

    /** Bytes as Go prints them. */
    private static String go(byte[] bytes) {
        var numbers = new int[bytes.length];
        Arrays.setAll(numbers, i -> bytes[i] & 0xff);
        return Arrays.toString(numbers).replace(",", "");
    }
}
