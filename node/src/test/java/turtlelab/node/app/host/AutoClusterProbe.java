package turtlelab.node.app.host;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.client.GatewayCluster;
import turtlelab.common.client.GatewayException;
import turtlelab.common.client.RemoteKeySpace;
import turtlelab.common.client.RemoteMember;
import turtlelab.common.membership.auto.AutoClusterKeys;
import turtlelab.common.membership.auto.AutoClusterState;
import turtlelab.common.membership.auto.StoredKey;

/** A test client that reads an automatic cluster's state from any of several client URLs. */
record AutoClusterProbe(List<String> clients) {
    private static final Duration REQUEST_TIMEOUT = TestTimeouts.ofSeconds(10);

    private GatewayCluster cluster() {
        return new GatewayCluster(clients, REQUEST_TIMEOUT);
    }

    RemoteKeySpace keys() {
        return new RemoteKeySpace(cluster());
    }

    List<RemoteMember> members() throws IOException, GatewayException {
        return cluster().members();
    }

    /** The names of the voters. */
    List<String> voters() throws IOException, GatewayException {
        return named(it -> !it.learner() && it.started());
    }

    /** The names of the learners; one that has not started has an empty name. */
    List<String> learners() throws IOException, GatewayException {
        return named(RemoteMember::learner);
    }

    /** Whether these are the voters and there are no learners. */
    static boolean consistsOf(List<RemoteMember> members, List<String> names) {
        return members.stream().noneMatch(RemoteMember::learner)
                && members.stream().map(RemoteMember::name).sorted().toList().equals(names);
    }

    private List<String> named(Predicate<RemoteMember> which) throws IOException, GatewayException {
        return members().stream().filter(which).map(RemoteMember::name).sorted().toList();
    }

    AutoClusterState state() throws IOException, GatewayException {
        var all = new ArrayList<StoredKey>();
        for (var prefix : List.of(AutoClusterKeys.MGMT, AutoClusterKeys.OWN)) {
            for (var item : keys().under(prefix)) {
                all.add(new StoredKey(item.key(), item.value(), item.created(), item.modified()));
            }
        }
        return AutoClusterState.of(all);
    }

    boolean offers(String host) throws IOException, GatewayException {
        return state().volunteers().stream().anyMatch(it -> it.name().equals(host));
    }
}
