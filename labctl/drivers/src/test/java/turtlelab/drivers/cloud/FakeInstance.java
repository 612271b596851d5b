package turtlelab.drivers.cloud;

import java.time.Duration;
import java.util.Map;
import turtlelab.common.base.Clock;

/** An instance of {@link FakeEc2}: each state change takes time and becomes visible late. */
final class FakeInstance {
    private static final Duration VISIBILITY_LAG = Duration.ofSeconds(20);
    private static final Duration TRANSITION_TIME = Duration.ofSeconds(40);
    private static final Duration RETENTION = Duration.ofHours(1);

    final String id;
    final Map<String, String> order;
    String dies = "";
    boolean isProtected;
    boolean hangs;
    private final Clock time;
    private final long born;
    private String state = "pending";
    private long since;

    FakeInstance(String id, Map<String, String> order, Clock time) {
        this.id = id;
        this.order = order;
        this.time = time;
        this.born = time.nanos();
        this.since = born;
    }

    void begin(String change) {
        state = change;
        since = time.nanos();
    }

    String state() {
        if (hangs || time.since(since).compareTo(TRANSITION_TIME) < 0) {
            return state;
        }
        return switch (state) {
            case "pending" -> dies.isEmpty() ? "running" : "terminated";
            case "stopping" -> "stopped";
            default -> "terminated";
        };
    }

    boolean isTerminated() {
        return state().equals("terminated");
    }

    boolean isListed() {
        return time.since(born).compareTo(VISIBILITY_LAG) >= 0
                && !(isTerminated() && time.since(since).compareTo(RETENTION) > 0);
    }

    String tag(int number) {
        return order.getOrDefault("TagSpecification.1.Tag.%d.Value".formatted(number), "");
    }

    String address() {
        return order.getOrDefault("PrivateIpAddress", order.get("NetworkInterface.1.PrivateIpAddress"));
    }

    String xml() {
        boolean isPublic = "true".equals(order.get("NetworkInterface.1.AssociatePublicIpAddress"));
        return """
        <instancesSet><item>
          <instanceId>%s</instanceId><clientToken>%s</clientToken>
          <instanceState><code>0</code><name>%s</name></instanceState>
          <stateReason><code>x</code><message>%s</message></stateReason>
          <privateIpAddress>%s</privateIpAddress>%s
          <tagSet>
            <item><key>turtlelab</key><value>%s</value></item>
            <item><key>Name</key><value>%s</value></item>
          </tagSet>
        </item></instancesSet>
        """.formatted(
                        id,
                        order.get("ClientToken"),
                        state(),
                        dies,
                        address(),
                        isPublic ? "<ipAddress>192.0.2.80</ipAddress>" : "",
                        tag(2),
                        tag(1));
    }
}
