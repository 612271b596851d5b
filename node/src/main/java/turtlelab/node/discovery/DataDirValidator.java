package turtlelab.node.discovery;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import turtlelab.node.base.ClusterId;
import turtlelab.node.base.DataLossException;
import turtlelab.node.base.MemberId;
import turtlelab.node.consensus.wal.Wal;
import turtlelab.node.storage.StateFileOrigin;
import turtlelab.node.storage.Storage;

/**
 * A start-up check that identity, state file and WAL belong together and that none has been lost. A
 * member that votes without entries it has acknowledged can erase committed writes.
 *
 * <p>Call {@link #checkFiles} before the WAL is opened, then {@link #checkWal}. Both throw {@link
 * DataLossException}, and record what the next start needs only after their checks have passed.
 */
public final class DataDirValidator {
    private static final Logger LOG = LoggerFactory.getLogger(DataDirValidator.class);
    private static final Pattern SEGMENT = Pattern.compile("[0-9a-f]{16}-[0-9a-f]{16}\\.wal");

    private final NodeIdentity identity;
    private final Path walDir;
    private final Path walIdentity;
    private final Path stateFile;
    private final Path lastSegment;
    private final Policy policy;

    /** How findings are treated. */
    public enum Policy {
        /** Every finding stops the start. */
        STRICT,
        /** Lost writes are only logged: without fsync they are expected after a power loss. */
        NO_FSYNC,
        /** Whatever files are left become this member's. */
        FORCE_NEW_CLUSTER
    }

    public DataDirValidator(NodeIdentity identity, DataDir data, Path walDir, Policy policy) {
        this.identity = identity;
        this.walDir = walDir;
        this.walIdentity = walDir.resolve("identity");
        this.stateFile = data.member().resolve("state.mv");
        this.lastSegment = data.member().resolve("last-segment");
        this.policy = policy;
    }

    /** Checks that all files exist and are this member's. Nothing else may use the state yet. */
    public void checkFiles(Storage state) throws IOException {
        boolean forced = policy == Policy.FORCE_NEW_CLUSTER;
        if (!forced) {
            state.provenance().ifPresent(it -> checkOwner(stateFile, it.cluster(), it.member()));
            IdentityFile.read(walIdentity)
                    .ifPresent(it -> checkOwner(walDir, it.cluster(), it.member()));
        }
        checkComplete(state);
        if (forced || state.provenance().isEmpty()) {
            state.setProvenance(
                    new StateFileOrigin(
                            identity.cluster(), identity.member(), state.metadata().index()));
            state.commit(state.metadata());
            state.sync();
        }
    }

    /** Checks that the WAL reaches the state, and tracks its segments from now on. */
    public void checkWal(Wal wal, Storage state) throws IOException {
        var applied = state.metadata();
        var last = wal.last();
        // A crash just after a snapshot was installed leaves the state ahead of the WAL.
        boolean fromWal = applied.index() > state.provenance().orElseThrow().snapshotIndex();
        if (fromWal && (applied.index() > last.index() || applied.term() > last.term())) {
            lost(
                    ("the write-ahead log in %s ends at entry %d of term %d, but entry %d"
                                    + " of term %d was applied from it: entries were lost")
                            .formatted(
                                    walDir,
                                    last.index(),
                                    last.term(),
                                    applied.index(),
                                    applied.term()));
        }
        if (policy == Policy.FORCE_NEW_CLUSTER || !Files.exists(walIdentity)) {
            IdentityFile.write(walIdentity, identity);
        }
        wal.onNewSegment(this::recordSegment);
    }

    private void checkOwner(Path file, ClusterId cluster, MemberId member) {
        if (!cluster.equals(identity.cluster()) || !member.equals(identity.member())) {
            throw new DataLossException(
                    "%s belongs to member %s of cluster %s, but this is member %s of cluster %s"
                            .formatted(
                                    file, member, cluster, identity.member(), identity.cluster()));
        }
    }

    private void checkComplete(Storage state) throws IOException {
        boolean hasState = state.metadata().index() > 0;
        boolean hasRun = Files.exists(lastSegment) || Files.exists(walIdentity);
        var newest = newestSegment();
        var recorded = recordedSegment();
        if (newest.isEmpty() && (hasRun || hasState)) {
            lost("this member has run before, but there is no write-ahead log in " + walDir);
        } else if (newest.compareTo(recorded) < 0) {
            lost("the write-ahead log segment " + walDir.resolve(recorded) + " is missing");
        }
        if (hasRun && !hasState && state.provenance().isEmpty()) {
            lost("this member has run before, but " + stateFile + " is missing or empty");
        }
    }

    /** Empty without a segment. Names sort in the order of creation. */
    private String newestSegment() throws IOException {
        if (!Files.isDirectory(walDir)) {
            return "";
        }
        try (var files = Files.list(walDir)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(SEGMENT.asMatchPredicate())
                    .max(Comparator.naturalOrder())
                    .orElse("");
        }
    }

    private String recordedSegment() throws IOException {
        var name =
                Files.exists(lastSegment)
                        ? Files.readString(lastSegment, StandardCharsets.ISO_8859_1)
                        : "";
        return SEGMENT.matcher(name).matches() ? name : "";
    }

    /** Overwritten in place and not synced: an outdated or empty record never refuses a start. */
    private void recordSegment(String name) throws IOException {
        Files.writeString(lastSegment, name, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    private void lost(String finding) {
        switch (policy) {
            case STRICT -> throw new DataLossException(finding);
            case NO_FSYNC -> LOG.warn("{}; starting because of --unsafe-no-fsync", finding);
            case FORCE_NEW_CLUSTER ->
                    LOG.warn("{}; starting because of --force-new-cluster", finding);
        }
    }
}
