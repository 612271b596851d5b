package turtlelab.features.abilities;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import net.serenitybdd.screenplay.Ability;
import net.serenitybdd.screenplay.Actor;
import turtlelab.common.client.Login;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.lab.ClusterRequests;
import turtlelab.features.lab.ScenarioLabHolder;
import turtlelab.labctl.client.NodeClient;

/** The Screenplay ability to use the v3 API. It remembers the login and acknowledged writes. */
public final class UseTheApi implements Ability {

    private final ScenarioLabHolder holder;
    private final Map<String, String> acknowledged = new LinkedHashMap<>();
    private Optional<Login> login;
    private Optional<String> lastReply = Optional.empty();

    /** Creates the ability with the login of the user who runs the scenarios, if any. */
    public UseTheApi(ScenarioLabHolder holder, Optional<Login> login) {
        this.holder = holder;
        this.login = login;
    }

    public static UseTheApi as(Actor actor) {
        return actor.abilityTo(UseTheApi.class);
    }

    public ClusterRequests requests() {
        return new ClusterRequests(holder.lab().live(), login);
    }

    /** A client for this node only. */
    public NodeClient at(NodeSpec turtle) {
        return requests().at(turtle);
    }

    public void logIn(Login other) {
        login = Optional.of(other);
    }

    /** Records an acknowledged write. */
    public void remember(String key, String value) {
        acknowledged.put(key, value);
    }

    /** Records an acknowledged deletion. */
    public void forget(String key) {
        acknowledged.remove(key);
    }

    /** All acknowledged writes. */
    public Map<String, String> acknowledged() {
        return Map.copyOf(acknowledged);
    }

    /** Records the latest response; empty for no value. */
    public void recordReply(Optional<String> reply) {
        lastReply = reply;
    }

    public Optional<String> lastReply() {
        return lastReply;
    }

    @Override
    public String toString() {
        return "use the v3 API";
    }
}
