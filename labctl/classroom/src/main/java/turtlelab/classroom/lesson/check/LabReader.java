package turtlelab.classroom.lesson.check;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.RangeQuery;
import turtlelab.common.client.RemoteKeySpace;

/**
 * The access to a running lab that the probes of checks have. A result is empty if a request fails.
 */
public interface LabReader {

    /** The nodes that respond. */
    List<String> nodes();

    /** The leader's name, if there is one. */
    Optional<String> leader();

    /** An etcd client of one node. */
    GatewayCluster client(String node);

    /** A node's metrics, as Prometheus text. */
    Optional<String> metrics(String node);

    /** Reads without a quorum, in a way that is not taken for the participant's request. */
    Optional<RemoteKeySpace.Items> read(RangeQuery query);

    /** Reads one node's own store, in a way that is not taken for the participant's request. */
    Optional<RemoteKeySpace.Items> readAt(String node, RangeQuery query);

    /**
     * {@code allowed}, {@code denied} or {@code failed}, for {@code USER:PASSWORD read|write KEY}.
     */
    String tryAccess(String node, String access);

    long countSnapshots();

    /** The days left on the node certificate that expires first; 0 if one is invalid. */
    Optional<Long> certificateDays();

    /** The config maps in kube-apiserver's watch cache. */
    Optional<List<String>> configMaps();

    /** {@code none}, {@code open} or {@code repaired}. */
    String incidentState();

    /** Whether any node has compacted this revision. */
    boolean hasCompacted(long revision);

    /** The v2 listing of a directory; without nodes if it does not exist. */
    Optional<JsonNode> readV2(String directory);

    Optional<Long> lastOrderMillis();

    /** How many of the shop's acknowledged orders the cluster lacks. */
    Optional<Long> countMissingOrders();

    /** Whether the shop's cache disagrees with the cluster; empty if it has none. */
    Optional<Boolean> isPriceStale();
}
