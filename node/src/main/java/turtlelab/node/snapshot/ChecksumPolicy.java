package turtlelab.node.snapshot;

import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A policy for the SHA-256 at the end of a snapshot. Errors use etcd's texts. */
public enum ChecksumPolicy {
    REQUIRED,
    /** The database of a stopped etcd has none. */
    IF_PRESENT,
    IGNORED;

    static final int BYTES = 32;

    /** A read of a file's content. */
    interface ContentReader<T> {
        T read() throws IOException;
    }

    /**
     * Verifies the checksum on a second thread while the content is read. A checksum mismatch takes
     * precedence over a read error.
     */
    <T> T checkDuring(SnapshotBytes snapshotBytes, ContentReader<T> reader) throws IOException {
        if (this == REQUIRED && !snapshotBytes.hasChecksum()) {
            throw new SnapshotFile.InvalidSnapshotException(
                    "snapshot missing hash but --skip-hash-check=false (the snapshot is truncated;"
                            + " for the member/snap/db of a stopped etcd, pass --skip-hash-check)");
        }
        if (this == IGNORED || !snapshotBytes.hasChecksum()) {
            return reader.read();
        }
        var mismatch = CompletableFuture.supplyAsync(
                () -> mismatch(snapshotBytes), Thread.ofPlatform().name("checksum")::start);
        T found;
        try {
            found = reader.read();
        } catch (IOException e) {
            throw mismatch.join().orElse(e);
        }
        if (mismatch.join().isPresent()) {
            throw mismatch.join().orElseThrow();
        }
        return found;
    }

    private static Optional<IOException> mismatch(SnapshotBytes snapshotBytes) {
        try {
            compare(snapshotBytes);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(e);
        }
    }

    private static void compare(SnapshotBytes snapshotBytes) throws IOException {
        var digest = sha256();
        snapshotBytes.forEachChunk(digest::update);
        var expected = snapshotBytes.bytes(snapshotBytes.contentBytes(), BYTES).raw();
        var got = digest.digest();
        if (!MessageDigest.isEqual(expected, got)) {
            throw new SnapshotFile.InvalidSnapshotException(
                    "expected sha256 %s, got %s".formatted(formatLikeGo(expected), formatLikeGo(got)));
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
    private static String formatLikeGo(byte[] bytes) {
        var numbers = new int[bytes.length];
        Arrays.setAll(numbers, i -> bytes[i] & 0xff);
        return Arrays.toString(numbers).replace(",", "");
    }
}
