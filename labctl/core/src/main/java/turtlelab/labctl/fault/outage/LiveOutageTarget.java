package turtlelab.labctl.fault.outage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.SocketTimeoutException;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.InParallel;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.client.AllKeysWatch;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.GatewayException;
import turtlelab.common.client.Login;
import turtlelab.common.client.RangeQuery;
import turtlelab.common.client.RemoteKeySpace;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.client.NodeClient;
import turtlelab.labctl.client.NodeResult;
import turtlelab.labctl.fault.action.FaultActions;
import turtlelab.labctl.fault.traffic.ClientState;
import turtlelab.labctl.lab.LiveLab;

/** The target of an outage in a running lab. Its requests stay with a node that answers. */
final class LiveOutageTarget implements OutageTarget {
    private static final Duration RETRY_PAUSE = Duration.ofMillis(100);

    private static final int MAX_LISTED_KEYS = 1_000;

    private final LiveLab lab;
    private final ClientProbe probe;
    private final List<NodeSpec> nodes;

    LiveOutageTarget(LiveLab lab, String client) {
        this.lab = lab;
        this.probe = new ClientProbe(lab, client);
        this.nodes = new ArrayList<>(lab.spec().nodes());
    }

    @Override
    public Clock time() {
        return lab.time();
    }

    @Override
    public boolean isTls() {
        return lab.spec().tls();
    }

    @Override
    public int size() {
        return lab.spec().nodes().size();
    }

    @Override
    public ClientState readClient() {
        return probe.read();
    }

    @Override
    public void resetConnections() {
        probe.resetConnections();
    }

    @Override
    public boolean awaitIsolation(String name) throws InterruptedException {
        var node = lab.spec().node(name);
        nodes.remove(node);
        return Deadline.in(FaultActions.startTimeout(lab), lab.time()).await(RETRY_PAUSE, () -> hasNoLeader(node));
    }

    private boolean hasNoLeader(NodeSpec node) {
        var status = lab.client(node).status().toOptional();
        return status.isPresent() && !status.get().knowsALeader();
    }

    @Override
    public String endpoints() {
        return nodes.stream().map(lab::endpoint).collect(Collectors.joining(","));
    }

    @Override
    public long revision() throws InterruptedException {
        return call(it -> it.keys().read(RangeQuery.of("\0").countOnly())).revision();
    }

    @Override
    public long count(String prefix) throws InterruptedException {
        return call(it -> it.keys().read(RangeQuery.ofPrefix(prefix).countOnly()))
                .count();
    }

    @Override
    public long put(String key, String value) throws InterruptedException {
        return call(it -> it.keys().put(key, value, 0));
    }

    @Override
    public void delete(String key) throws InterruptedException {
        update(it -> it.keys().delete(key));
    }

    @Override
    public List<String> listKeys(String prefix) throws InterruptedException {
        var items = call(it -> it.keys().read(RangeQuery.ofPrefix(prefix).withLimit(MAX_LISTED_KEYS)));
        return items.all().stream()
                .sorted(Comparator.comparing(it -> it.lease() != 0))
                .map(RemoteKeySpace.Item::key)
                .toList();
    }

    @Override
    public boolean rewrite(String key) throws InterruptedException {
        return call(it -> it.keys().rewrite(key));
    }

    @Override
    public void compact(long revision) throws InterruptedException {
        update(node -> {
            try {
                node.keys().compact(revision);
            } catch (GatewayException e) {
                if (!e.isCompacted()) {
                    throw e;
                }
            }
        });
    }

    @Override
    public boolean isAlive(long lease) throws InterruptedException {
        return call(it -> it.keys().timeToLive(lease)) >= 0;
    }

    @Override
    public Optional<AllKeysWatch.Change> awaitChange(long after, Predicate<String> isWanted, Duration timeout)
            throws InterruptedException {
        var deadline = Deadline.in(timeout, lab.time());
        return call(node -> {
            var patient = new GatewayCluster(node.config().withTimeout(timeout));
            try (var changes = new AllKeysWatch(patient, after + 1, timeout)) {
                var found = Optional.<AllKeysWatch.Change>empty();
                while (found.isEmpty() && !deadline.isOver()) {
                    found = changes.next().stream()
                            .filter(it -> isWanted.test(it.key()))
                            .findFirst();
                }
                return found;
            } catch (SocketTimeoutException _) {
                return Optional.empty();
            }
        });
    }

    @Override
    public Optional<JsonNode> readV2(String key) {
        var path = URLEncoder.encode(key, ISO_8859_1).replace("%2F", "/").replace("+", "%20");
        return lab.client(nodes.getFirst())
                .v2(path + "?recursive=true&sorted=true")
                .toOptional();
    }

    @Override
    public void awaitApplied() throws InterruptedException {
        var _ = InParallel.map(nodes, (NodeSpec it) -> lab.client(it).health());
    }

    @Override
    public Optional<Login> login() {
        return lab.clientConfig().credentials().login();
    }

    @Override
    public void setPassword(Login login) throws InterruptedException {
        update(it -> it.accounts().changePassword(login.user(), login.password()));
    }

    @Override
    public void setAuthentication(boolean isOn) throws InterruptedException {
        update(
                isOn
                        ? it -> it.accounts().enableAuthentication()
                        : it -> it.accounts().disableAuthentication());
    }

    /** Sends a request that is safe to repeat. */
    private <T> T call(NodeClient.Request<T> request) throws InterruptedException {
        var deadline = Deadline.in(TestTimeouts.of(lab.driver().requestTimeout().multipliedBy(15)), lab.time());
        while (true) {
            var result = lab.client(nodes.getFirst()).call(request);
            if (!(result instanceof NodeResult.Failure<T>(var why))) {
                return result.toOptional().orElseThrow();
            }
            if (deadline.isOver()) {
                throw LabException.unhealthy("the outage needs a cluster that serves labctl's requests: " + why);
            }
            Collections.rotate(nodes, -1);
            lab.time().pause(RETRY_PAUSE);
        }
    }

    private void update(NodeClient.Update request) throws InterruptedException {
        call(it -> {
            request.send(it);
            return true;
        });
    }
}
