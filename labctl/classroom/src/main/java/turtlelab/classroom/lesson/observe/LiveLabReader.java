package turtlelab.classroom.lesson.observe;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import turtlelab.classroom.incident.AttemptRecord;
import turtlelab.classroom.incident.ShopOrder;
import turtlelab.classroom.incident.canary.OrderLog;
import turtlelab.classroom.incident.canary.PriceCache;
import turtlelab.classroom.incident.canary.ShopStore;
import turtlelab.classroom.lesson.check.LabReader;
import turtlelab.classroom.lesson.check.ServedRequest;
import turtlelab.classroom.store.IncidentStore;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.GatewayException;
import turtlelab.common.client.Login;
import turtlelab.common.client.RangeQuery;
import turtlelab.common.client.RemoteKeySpace;
import turtlelab.common.client.RemoteTxn;
import turtlelab.labctl.cert.CertSubject;
import turtlelab.labctl.client.V3HealthCheck;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.kube.KubeControlPlane;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.lab.status.NodeReport;

/**
 * The running lab as lesson checks see it.
 *
 * @param status the probe that this observation began with
 */
record LiveLabReader(LiveLab lab, LabStatus status, Path scratch) implements LabReader {

    /** The key that is written to measure the write latency. */
    static final String LATENCY_KEY = "lesson-probe";

    /** A limit or lease ID that tells our requests from the participant's in the log. */
    private static final int MARKER = 1_000_003;

    private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(10);

    static boolean isOwn(ServedRequest request) {
        return request.content().contains(":" + MARKER)
                || request.content().startsWith("key:\"" + V3HealthCheck.KEY + "\"")
                || request.content().startsWith("key:\"" + LATENCY_KEY + "\"");
    }

    /** The node whose data count: the leader, or else the first that responds. */
    Optional<NodeReport> source() {
        return status.leader()
                .or(() -> status.reports().stream()
                        .filter(it -> it.status().isPresent())
                        .findFirst());
    }

    @Override
    public List<String> nodes() {
        return status.reports().stream()
                .filter(it -> it.status().isPresent())
                .map(it -> it.node().name())
                .toList();
    }

    @Override
    public Optional<String> leader() {
        return status.leader().map(it -> it.node().name());
    }

    @Override
    public GatewayCluster client(String node) {
        return lab.client(lab.spec().node(node)).gateway();
    }

    @Override
    public Optional<String> metrics(String node) {
        return lab.client(lab.spec().node(node)).metrics().toOptional();
    }

    @Override
    public Optional<RemoteKeySpace.Items> read(RangeQuery query) {
        return source().flatMap(it -> readAt(it.node().name(), query));
    }

    @Override
    public Optional<RemoteKeySpace.Items> readAt(String node, RangeQuery query) {
        return lab.client(lab.spec().node(node))
                .call(it -> it.keys().read(mark(query)))
                .toOptional();
    }

    private static RangeQuery mark(RangeQuery query) {
        return query.serializable().withLimit(MARKER);
    }

    @Override
    public String tryAccess(String node, String access) {
        var words = access.split(" ", -1);
        var operation = words[1].equals("read")
                ? new RemoteTxn().read(mark(RangeQuery.of(words[2])))
                : new RemoteTxn().put(words[2], "", MARKER);
        var credentials = ClientCredentials.of(lab.tls(CertSubject.CLIENT_NO_CN), Login.parse(words[0]));
        try {
            new GatewayCluster(client(node).config().with(credentials).withTimeout(LOGIN_TIMEOUT))
                    .keys()
                    .checkPermissions(operation);
            return "allowed";
        } catch (GatewayException e) {
            return e.isDenied() ? "denied" : "failed";
        } catch (IOException _) {
            return "failed";
        }
    }

    @Override
    public long countSnapshots() {
        return SnapshotCounter.count(scratch);
    }

    @Override
    public Optional<Long> certificateDays() {
        if (!lab.spec().tls()) {
            return Optional.empty();
        }
        return lab.spec().nodes().stream()
                .flatMap(it -> lab.certificates(it).inspect().stream())
                .map(it -> it.defect().isNone() ? it.daysLeft() : 0)
                .min(Long::compare);
    }

    @Override
    public Optional<List<String>> configMaps() {
        return new KubeControlPlane(lab).cachedConfigMaps();
    }

    @Override
    public String incidentState() {
        var incidents = new IncidentStore(lab.folder());
        if (incidents.isOpen()) {
            return "open";
        }
        return incidents
                        .last()
                        .filter(it -> it.outcome() == AttemptRecord.State.REPAIRED)
                        .isPresent()
                ? "repaired"
                : "none";
    }

    @Override
    public boolean hasCompacted(long revision) {
        return nodes().stream().anyMatch(it -> hasCompacted(it, revision));
    }

    private boolean hasCompacted(String node, long revision) {
        try {
            var _ = client(node).keys().read(mark(RangeQuery.of(LATENCY_KEY).at(revision)));
            return false;
        } catch (GatewayException e) {
            return e.isCompacted();
        } catch (IOException _) { // another node may know
            return false;
        }
    }

    @Override
    public Optional<JsonNode> readV2(String directory) {
        return source().map(
                        it -> lab.client(it.node()).v2(directory).toOptional().orElseGet(MissingNode::getInstance));
    }

    @Override
    public Optional<Long> lastOrderMillis() {
        return new OrderLog(shopDir()).orders().reversed().stream().findFirst().map(ShopOrder::millis);
    }

    @Override
    public Optional<Long> countMissingOrders() {
        return shop().flatMap(it -> it.missing(new OrderLog(shopDir()).orders()))
                .map(it -> (long) it.size());
    }

    @Override
    public Optional<Boolean> isPriceStale() {
        var cached = new PriceCache(shopDir()).state(); // first, or it may be ahead of the read
        var stored = shop().flatMap(it -> it.read(ShopStore.PRICE));
        if (cached.isEmpty() || stored.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(cached.get().revision() > stored.get().revision()
                || !cached.get().price().equals(stored.get().value()));
    }

    private Optional<ShopStore> shop() {
        return source().map(it -> new ShopStore(lab.client(it.node())));
    }

    private Path shopDir() {
        return new IncidentStore(lab.folder()).path();
    }
}
