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
import turtlelab.node.consensus.wal.FileLogDirectory;
import turtlelab.node.consensus.wal.Wal;
import turtlelab.node.consensus.wal.WalSummary;
import turtlelab.node.storage.StateFileOrigin;
import turtlelab.node.storage.StateFileSummary;
import turtlelab.node.storage.Storage;
import turtlelab.node.storage.files.DiskFolder;

/**
 * A start-up check that identity, state file and WAL belong together and that none has been lost. A
 * member that votes without entries it has acknowledged can erase committed writes.
 *
 * <p>{@link #check} only reads, so a refused start leaves the directory as it was. The other
 * methods record what the next start needs.
 */
public final class DataDirValidator {
    /** The name of the state file in the directory {@code member}. */
    public static final String STATE_FILE = "state.mv";

    private static final Logger LOG = LoggerFactory.getLogger(DataDirValidator.class);
    private static final Pattern SEGMENT = Pattern.compile("[0-9a-f]{16}-[0-9a-f]{16}\\.wal");

    private final NodeIdentity identity;
    private final Path member;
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
        this.member = data.member().toAbsolutePath();
        this.stateFile = data.member().resolve(STATE_FILE);
        this.lastSegment = data.member().resolve("last-segment");
        this.policy = policy;
    }

    /**
     * Checks that all files exist, are intact and are this member's.
     *
     * @throws IOException if a file is damaged
     * @throws DataLossException if data is missing
     */
    public void check() throws IOException {
        var state = StateFileSummary.inspect(new DiskFolder(member), STATE_FILE);
        if (policy != Policy.FORCE_NEW_CLUSTER) {
            state.origin().ifPresent(it -> checkOwner(stateFile, it.cluster(), it.member()));
            IdentityFile.read(walIdentity).ifPresent(it -> checkOwner(walDir, it.cluster(), it.member()));
        }
        checkComplete(state);
        if (!newestSegment().isEmpty()) {
            try (var directory = FileLogDirectory.open(walDir)) {
                WalSummary.inspect(directory).ifPresent(wal -> checkWal(wal, state));
            }
        }
    }

    /** Records this member as the state's owner. Nothing else may use the state yet. */
    public void adopt(Storage state) {
        if (policy == Policy.FORCE_NEW_CLUSTER || state.provenance().isEmpty()) {
            state.setProvenance(new StateFileOrigin(
                    identity.cluster(), identity.member(), state.metadata().index()));
            state.commit(state.metadata());
            state.sync();
        }
    }

    /** Records this member as the WAL's owner, and tracks its segments from now on. */
    public void adopt(Wal wal) throws IOException {
        if (policy == Policy.FORCE_NEW_CLUSTER || !Files.exists(walIdentity)) {
            IdentityFile.write(walIdentity, identity);
        }
        wal.onNewSegment(this::recordSegment);
    }

    private void checkWal(WalSummary wal, StateFileSummary state) {
        var applied = state.metadata();
        var last = wal.last();
        wal.cutSegment().ifPresent(it -> lost(walDir.resolve(it) + " is truncated"));
        if (applied.index() < wal.before()) {
            throw new DataLossException(
                    "%s ends at entry %d, but the write-ahead log begins after %d: one of them is lost"
                            .formatted(stateFile, applied.index(), wal.before()));
        }
        // A crash just after a snapshot was installed leaves the state ahead of the WAL.
        boolean fromWal = state.origin()
                .filter(it -> applied.index() > it.snapshotIndex())
                .isPresent();
        if (fromWal && (applied.index() > last.index() || applied.term() > last.term())) {
            lost(("the write-ahead log in %s ends at entry %d of term %d, but entry %d of term %d was applied from it:"
                            + " entries were lost")
                    .formatted(walDir, last.index(), last.term(), applied.index(), applied.term()));
        }
    }

    private void checkOwner(Path file, ClusterId cluster, MemberId member) {
        if (!cluster.equals(identity.cluster()) || !member.equals(identity.member())) {
            throw new DataLossException("%s belongs to member %s of cluster %s, but this is member %s of cluster %s"
                    .formatted(file, member, cluster, identity.member(), identity.cluster()));
        }
    }

    private void checkComplete(StateFileSummary state) throws IOException {
        boolean hasState = state.metadata().index() > 0;
        boolean hasRun = Files.exists(lastSegment) || Files.exists(walIdentity);
        var newest = newestSegment();
        var recorded = recordedSegment();
        if (newest.isEmpty() && (hasRun || hasState)) {
            lost("this member has run before, but there is no write-ahead log in " + walDir);
        } else if (newest.compareTo(recorded) < 0) {
            lost("the write-ahead log segment " + walDir.resolve(recorded) + " is missing");
        }
        if (hasRun && !hasState && state.origin().isEmpty()) {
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
        var name = Files.exists(lastSegment) ? Files.readString(lastSegment, StandardCharsets.ISO_8859_1) : "";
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
            case FORCE_NEW_CLUSTER -> LOG.warn("{}; starting because of --force-new-cluster", finding);
        }
    }
}
