package turtlelab.classroom.lesson.check;

import java.util.Map;
import java.util.Optional;

/** A kind of measurement in {@link ObservedLab#facts}. One that could not be taken is absent. */
public enum LabFact {
    /** By node. */
    PID("pid"),
    /** By node. */
    VERSION("version"),
    /** By node: the error that ended it, while it is stopped. */
    EXIT_ERROR("exit-error"),
    /** By node: why it is not healthy although it has a leader. */
    UNHEALTHY("unhealthy"),
    /** Cause and repair, if the nodes do not form one cluster. */
    SPLIT("split"),
    /** By node: present if it belongs to another cluster than the main one. */
    OUTSIDER("outsider"),
    /** By node: {@code in}, {@code out} or {@code both}, if all its peer links are cut that way. */
    CUT("cut"),
    CUT_LINKS("cut-links"),
    /** By node: present if fsync latency is injected. */
    SLOW_DISK("slow-disk"),
    /** By node: present if its wall clock is off by more than half a minute. */
    SKEWED_CLOCK("skewed-clock"),
    /** By node and text: present if the node logged it since the previous observation. */
    LOGGED("logged"),
    /** By node and metric selector. */
    METRIC("metric"),
    ALARM("alarm"),
    REVISION("revision"),
    /** By revision: whether a node has compacted it. */
    COMPACTED("compacted"),
    /** By v2 directory: the longest TTL of its keys, in seconds. */
    V2_TTL("v2-ttl"),
    /** By key. */
    MOD_REVISION("mod-revision"),
    /** By key: the value before the current one. */
    PREVIOUS("previous"),
    /** By key: the revision that wrote the value before the current one. */
    PREVIOUS_REVISION("previous-revision"),
    /** By node and key: the value in that node's own store. */
    LOCAL_VALUE("local-value"),
    /** By key: whether it has a lease. */
    LEASED("leased"),
    /** By prefix: the number of keys. */
    KEY_COUNT("key-count"),
    /** The ID of the lease with the longest remaining TTL. */
    LEASE("lease"),
    /** By access probe: {@code allowed}, {@code denied} or {@code failed}. */
    ACCESS("access"),
    SNAPSHOTS("snapshots"),
    /** The days left on the node certificate that expires first; 0 if one is invalid. */
    CERTIFICATE_DAYS("certificate-days"),
    /** The config maps in kube-apiserver's watch cache, separated by spaces. */
    CONFIG_MAPS("configmaps"),
    /** {@code paused} or {@code running}. */
    TIME("time"),
    /** By node: its Raft role. */
    ROLE("role"),
    /** By node: its term, from the same report as its role. */
    TERM("term"),
    /** By node: the term of its last log entry. */
    LAST_TERM("last-term"),
    /** By key: the number of held appends that end with an entry for it. */
    IN_TRANSIT("in-transit"),
    /** By node. */
    LAST_INDEX("last-index"),
    /** By node. */
    COMMIT_INDEX("commit-index"),
    /** By node and key: the index of the latest log entry for the key. */
    ENTRY_INDEX("entry-index"),
    /** By node and index: the term and the key of an entry near the end of its log. */
    ENTRY("entry"),
    /** By sender: the kinds of its held messages, separated by spaces. */
    HELD("held"),
    INCIDENT("incident"),
    /** The latency of the shop's last order. */
    ORDER_MS("order-ms"),
    MISSING_ORDERS("missing-orders"),
    /** {@code stale} or {@code current}. */
    PRICE("price");

    private final String storedName;

    LabFact(String storedName) {
        this.storedName = storedName;
    }

    /** The key of this fact about these subjects. */
    public String key(String... subjects) {
        return storedName + ":" + String.join(" ", subjects);
    }

    /** This fact of the whole lab; nothing if it could not be measured. */
    Map<String, ?> of(Optional<?> value) {
        return value.isPresent() ? Map.of(key(), value.get()) : Map.of();
    }
}
