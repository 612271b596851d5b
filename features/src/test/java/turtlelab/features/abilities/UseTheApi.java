package turtlelab.features.abilities;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import net.serenitybdd.screenplay.Ability;
import net.serenitybdd.screenplay.Actor;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.features.fixture.LabSlot;
import turtlelab.labctl.client.KeyValueClient;

/** The Screenplay ability to use the key-value API. It remembers acknowledged writes. */
public final class UseTheApi implements Ability {

    private final LabSlot slot;
    private final Map<String, String> acknowledged = new LinkedHashMap<>();
    private Optional<String> lastReply = Optional.empty();

    public UseTheApi(LabSlot slot) {
        this.slot = slot;
    }

    public static UseTheApi as(Actor actor) {
        return actor.abilityTo(UseTheApi.class);
    }

    /** A client for this node only. */
    public KeyValueClient at(NodeSpec turtle) {
        return new KeyValueClient(slot.lab().live().client(turtle));
    }

    /** Records an acknowledged write. */
    public void remember(String key, String value) {
        acknowledged.put(key, value);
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
        return "use the API";
    }
}
