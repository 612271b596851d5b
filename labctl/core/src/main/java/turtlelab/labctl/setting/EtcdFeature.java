package turtlelab.labctl.setting;

import java.util.Optional;
import turtlelab.common.base.EtcdVersion;

/** The table of what each version of etcd can do. No other code compares versions to find that out. */
public enum EtcdFeature {
    /** The v2 API, with {@code --enable-v2}. While it is on, {@code /health} writes a v2 request to the Raft log. */
    V2_API("3.4.0", "3.6.0"),
    /** Bootstrapping with {@code --discovery}. */
    V2_DISCOVERY("3.4.0", "3.7.0"),
    /** It reads the entries in the format of v2 that 3.5 writes at each start, even with the v2 API off. */
    V2_LOG_ENTRIES("3.4.0", "3.7.0"),
    /** With the v2 API off, {@code /health} writes nothing. */
    V3_HEALTH("3.5.0"),
    PRE_VOTE_BY_DEFAULT("3.5.0"),
    /** A release for Linux on s390x. */
    LINUX_S390X("3.5.0"),
    /** It runs on arm64 without {@code ETCD_UNSUPPORTED_ARCH}. */
    ARM64("3.5.0"),
    /** A release for Apple silicon. */
    DARWIN_ARM64("3.5.5"),
    /** {@code etcdutl snapshot restore --bump-revision}. */
    REVISION_BUMP("3.5.10"),
    /** A rolling downgrade from this version, after {@code etcdctl downgrade enable}. */
    DOWNGRADE("3.6.0");

    private final EtcdVersion added;
    private final Optional<EtcdVersion> removed;

    EtcdFeature(String added) {
        this.added = EtcdVersion.of(added);
        this.removed = Optional.empty();
    }

    EtcdFeature(String added, String removed) {
        this.added = EtcdVersion.of(added);
        this.removed = Optional.of(EtcdVersion.of(removed));
    }

    /** Whether this version has the feature. One that is newer than the table has those of the newest known one. */
    public boolean isIn(EtcdVersion version) {
        return !version.isBefore(added) && removed.map(version::isBefore).orElse(true);
    }
}
