package turtlelab.labctl.fault.outage;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import turtlelab.common.client.AllKeysWatch;
import turtlelab.labctl.fault.traffic.ClientState;

/**
 * The keys that a client watches when its watches break.
 *
 * @param watches empty under TLS, where a change of any key counts
 */
record WatchedKeys(OutageContext context, List<ClientState.Watch> watches) {
    /** Must precede the fault, during which the client may close its watches. */
    static WatchedKeys of(OutageContext context) {
        return new WatchedKeys(context, context.target().readClient().watches());
    }

    /** Changes the keys, and waits until one that the client watches in either API has changed. */
    void change(KeyChanger keys) throws InterruptedException {
        if (watches.isEmpty() || !watches.stream().allMatch(ClientState.Watch::onV2)) {
            var _ = changeV3(keys);
            return;
        }
        var before = readV2Keys();
        keys.change();
        if (!context.awaitWithin(
                context.options().timeout(), () -> !readV2Keys().equals(before))) {
            throw context.notMet(describeNoChange(), "run a program that writes such v2 keys meanwhile");
        }
    }

    /** Changes the keys, and returns the first change of a v3 key that the client watches. */
    AllKeysWatch.Change changeV3(KeyChanger keys) throws InterruptedException {
        long before = context.target().revision();
        keys.change();
        var change = context.target()
                .awaitChange(before, this::isWatched, context.options().timeout());
        var fix = context.aim().prefixes().isEmpty()
                ? "let labctl change such keys, with `--change-keys PREFIX`"
                        + " or `Given the keys under \"PREFIX\" change during every outage`"
                : "change keys that it watches, in place of "
                        + String.join(", ", context.aim().prefixes());
        return change.orElseThrow(() -> context.notMet(describeNoChange(), fix));
    }

    private boolean isWatched(String key) {
        return watches.isEmpty()
                || watches.stream().anyMatch(it -> !it.onV2() && it.keys().contains(key));
    }

    private List<Optional<JsonNode>> readV2Keys() {
        return watches.stream()
                .map(it -> context.target().readV2(it.keys().key()))
                .toList();
    }

    private String describeNoChange() {
        var ranges = watches.stream()
                .map(it -> it.keys().describe())
                .distinct()
                .limit(5)
                .collect(Collectors.joining(", "));
        return "no key%s has changed within %d s"
                .formatted(
                        ranges.isEmpty() ? "" : " that it watches (" + ranges + ")",
                        context.options().timeout().toSeconds());
    }
}
