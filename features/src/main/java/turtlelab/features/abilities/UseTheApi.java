package turtlelab.features.abilities;

import java.util.HashMap;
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
    private final Map<String, Write> acknowledged = new LinkedHashMap<>();

    /** For each key that it has tried to put, whether a put was ever acknowledged. */
    private final Map<String, Boolean> attempts = new HashMap<>();

    private Optional<Login> login;
    private Optional<String> lastRead = Optional.empty();

    /** A value, and its lease or 0. */
    public record Write(String value, long lease) {}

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

    /** Must precede each put. */
    public void beforePut(String key) {
        holder.lab().beforeWriting(key);
        attempts.putIfAbsent(key, false);
    }

    /** Records an acknowledged put. */
    public void remember(String key, String value, long lease) {
        acknowledged.put(key, new Write(value, lease));
        attempts.put(key, true);
    }

    /** Whether any put of this key was acknowledged; fails if the client has sent none. */
    public boolean wasAcknowledged(String key) {
        var outcome = attempts.get(key);
        if (outcome == null) {
            throw new IllegalStateException("this client has sent no put of \"%s\": check its name".formatted(key));
        }
        return outcome;
    }

    /** Records an acknowledged deletion. */
    public void forget(String key) {
        acknowledged.remove(key);
    }

    /** All acknowledged writes. */
    public Map<String, Write> acknowledged() {
        return Map.copyOf(acknowledged);
    }

    /** Records the outcome of a read, and returns it. */
    public String recordRead(String outcome) {
        lastRead = Optional.of(outcome);
        return outcome;
    }

    public String lastRead() {
        return lastRead.orElseThrow(() -> new IllegalStateException("this client has sent no read: check its name"));
    }

    @Override
    public String toString() {
        return "use the v3 API";
    }
}
