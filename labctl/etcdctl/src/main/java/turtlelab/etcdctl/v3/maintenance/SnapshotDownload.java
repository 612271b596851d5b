package turtlelab.etcdctl.v3.maintenance;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Iterator;
import java.util.Locale;
import java.util.Set;
import turtlelab.api.MaintenanceGrpc;
import turtlelab.api.SnapshotRequest;
import turtlelab.api.SnapshotResponse;
import turtlelab.common.host.HostFiles;
import turtlelab.etcdctl.client.GrpcCallException;
import turtlelab.etcdctl.client.GrpcCluster;

/**
 * An atomic snapshot download: it writes a temporary file, verifies the trailing checksum, syncs,
 * and then renames.
 */
final class SnapshotDownload {
    private static final Set<StandardOpenOption> NEW =
            Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING);

    private SnapshotDownload() {}

    static void to(Path target, GrpcCluster cluster) throws GrpcCallException, IOException {
        var part = target.resolveSibling(target.getFileName() + ".part");
        var file = open(part);
        try {
            try (file) {
                receive(file, cluster);
                file.force(true);
            }
            HostFiles.replace(target, part);
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    private static FileChannel open(Path part) throws IOException {
        try {
            return HostFiles.openPrivately(part, NEW);
        } catch (FileSystemException e) {
            var why = switch (e) {
                case NoSuchFileException _ -> "no such file or directory";
                case AccessDeniedException _ -> "permission denied";
                default -> String.valueOf(e.getReason()).toLowerCase(Locale.ROOT);
            };
            throw new IOException("could not open %s (open %s: %s)".formatted(part, part, why), e);
        }
    }

    private static void receive(FileChannel file, GrpcCluster cluster) throws GrpcCallException, IOException {
        var digest = sha256();
        var last = cluster.read(channel -> {
            var request = SnapshotRequest.getDefaultInstance();
            var stub = MaintenanceGrpc.newBlockingStub(channel);
            return write(stub.snapshot(request), file, digest);
        });
        if (!MessageDigest.isEqual(last.toByteArray(), digest.digest())) {
            throw new IOException("the snapshot was corrupted in transit: checksum mismatch");
        }
    }

    /** Writes all chunks and returns the last, which is the checksum of the others. */
    private static ByteString write(Iterator<SnapshotResponse> chunks, FileChannel file, MessageDigest digest) {
        var last = ByteString.EMPTY;
        while (chunks.hasNext()) {
            digest.update(last.asReadOnlyByteBuffer());
            last = chunks.next().getBlob();
            try {
                for (var bytes = last.asReadOnlyByteBuffer(); bytes.hasRemaining(); ) {
                    file.write(bytes);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return last;
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
