package turtlelab.labctl.fault.outage;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import turtlelab.common.base.TestTimeouts;

/**
 * How a client outage is carried out.
 *
 * @param prefixes those under which keys are changed while it is in force
 * @param rewritten those under which keys that the client uses get their present values again
 * @param beforeWrite takes each of these keys before it is changed
 * @param commands each runs while it is in force, and takes the endpoints of the nodes that are not isolated
 * @param timeout how long the client has to do what the outage needs, such as opening a watch
 */
public record OutageOptions(
        List<String> prefixes,
        List<String> rewritten,
        Consumer<String> beforeWrite,
        List<Consumer<String>> commands,
        Duration timeout) {
    /** The value of a key that labctl creates where there is none to write again. It is valid JSON and YAML. */
    public static final String INVENTED_VALUE = "{\"invented\":\"by labctl\"}";

    public static OutageOptions defaults() {
        return new OutageOptions(List.of(), List.of(), _ -> {}, List.of(), TestTimeouts.ofSeconds(30));
    }
}
