package turtlelab.labctl.fault.outage;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Json;
import turtlelab.common.base.RecordingClock;
import turtlelab.common.client.AllKeysWatch;
import turtlelab.common.client.Login;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.model.FaultSpec;
import turtlelab.labctl.fault.model.TargetResolver;
import turtlelab.labctl.fault.traffic.ClientState;
import turtlelab.labctl.fault.traffic.KeyRange;
import turtlelab.labctl.fault.traffic.TrafficEvent;
import turtlelab.labctl.fault.traffic.TrafficEvent.Kind;

/**
 * A cluster, a client and a list of faults in memory. It records what is done to them. The client's watches get events
 * only while no fault is active, and the client acts only when time passes.
 */
final class FakeOutageTarget implements OutageTarget, OutageFaults {
    final List<String> acts = new ArrayList<>();
    final Map<String, String> keys = new TreeMap<>();
    final List<ClientState.Watch> watches = new ArrayList<>();
    final List<ClientState.Poll> polls = new ArrayList<>();
    final List<TrafficEvent.Lease> leases = new ArrayList<>();
    final Map<Kind, Long> counts = new EnumMap<>(Map.of(Kind.CONNECTION, 1L));

    /** What happens at a second of the fake time. */
    final NavigableMap<Integer, Runnable> schedule = new TreeMap<>();

    final Set<Long> renewedLeases = new HashSet<>();
    final Set<Long> endedLeases = new HashSet<>();
    int size = 3;
    int connections = 1;
    int silentConnections = 1;
    Runnable afterFault = () -> {};
    boolean isTls;
    boolean keepsLeader;
    String user = "";
    String lastNode = "turtle3";
    String v2Tree = "1";
    Optional<Login> login = Optional.of(new Login("root", "secret"));

    private final RecordingClock clock = new RecordingClock();
    private final List<AllKeysWatch.Change> history = new ArrayList<>();
    private final List<String> nodes = new ArrayList<>(List.of("turtle1", "turtle2", "turtle3"));
    private boolean isFaulty;

    void watch(String node, String prefix, long delivered) {
        watches.add(new ClientState.Watch(node, rangeOf(prefix), false, delivered));
    }

    static KeyRange rangeOf(String prefix) {
        return new KeyRange(prefix, prefix.replaceFirst("/$", "0"));
    }

    void count(Kind kind) {
        counts.merge(kind, 1L, Long::sum);
    }

    long seconds() {
        return Duration.ofNanos(clock.nanos()).toSeconds();
    }

    @Override
    public Clock time() {
        return new Clock() {
            @Override
            public long nanos() {
                return clock.nanos();
            }

            @Override
            public void pause(Duration length) {
                clock.pause(length);
                while (!schedule.isEmpty() && schedule.firstKey() <= seconds()) {
                    schedule.pollFirstEntry().getValue().run();
                }
            }
        };
    }

    @Override
    public boolean isTls() {
        return isTls;
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public ClientState readClient() {
        return new ClientState(
                connections,
                silentConnections,
                List.copyOf(watches),
                polls,
                leases,
                lastNode,
                user,
                Map.copyOf(counts));
    }

    @Override
    public void resetConnections() {
        acts.add("reset");
    }

    @Override
    public boolean awaitIsolation(String node) {
        nodes.remove(node);
        return !keepsLeader;
    }

    @Override
    public String endpoints() {
        return String.join(",", nodes);
    }

    @Override
    public long revision() {
        return history.size() + 1L;
    }

    @Override
    public long count(String prefix) {
        return keys.keySet().stream().filter(it -> it.startsWith(prefix)).count();
    }

    @Override
    public long put(String key, String value) {
        keys.put(key, value);
        record("put", key, Optional.of(value));
        return revision();
    }

    @Override
    public void delete(String key) {
        keys.remove(key);
        record("delete", key, Optional.empty());
    }

    @Override
    public List<String> listKeys(String prefix) {
        return keys.keySet().stream().filter(it -> it.startsWith(prefix)).toList();
    }

    @Override
    public boolean rewrite(String key) {
        record("rewrite", key, Optional.of(keys.get(key)));
        return true;
    }

    private void record(String verb, String key, Optional<String> value) {
        acts.add(verb + " " + key);
        history.add(new AllKeysWatch.Change(revision() + 1, key, value, 0));
        watches.replaceAll(it -> !isFaulty && it.keys().contains(key)
                ? new ClientState.Watch(it.node(), it.keys(), it.onV2(), revision())
                : it);
    }

    @Override
    public void compact(long revision) {
        acts.add("compact " + revision);
    }

    @Override
    public boolean isAlive(long id) {
        var lease = leases.stream().filter(it -> it.id() == id).findFirst().orElseThrow();
        return renewedLeases.contains(id) || (!endedLeases.contains(id) && seconds() < lease.ttl());
    }

    @Override
    public Optional<AllKeysWatch.Change> awaitChange(long after, Predicate<String> isWanted, Duration timeout) {
        return history.stream()
                .filter(it -> it.revision() > after && isWanted.test(it.key()))
                .findFirst();
    }

    @Override
    public Optional<JsonNode> readV2(String key) {
        return Optional.of(Json.read(v2Tree));
    }

    @Override
    public void awaitApplied() {
        acts.add("applied");
    }

    @Override
    public Optional<Login> login() {
        return login;
    }

    @Override
    public void setPassword(Login own) {
        acts.add("password of " + own.user());
    }

    @Override
    public void setAuthentication(boolean isOn) {
        acts.add("authentication " + isOn);
    }

    @Override
    public Fault add(FaultSpec spec, UnaryOperator<Fault> label) {
        var fault = label.apply(new TargetResolver(nodes, List.of("app")).fault(spec, 1, 0));
        acts.add("add " + fault.words());
        isFaulty = true;
        afterFault.run();
        return fault;
    }

    @Override
    public void heal(Fault fault) {
        acts.add("heal");
        isFaulty = false;
    }

    @Override
    public Fault endAfter(Fault fault, Duration length) {
        return fault.endingAt(length.toMillis());
    }

    @Override
    public void note(String text) {
        acts.add(text);
    }
}
