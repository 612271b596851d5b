package turtlelab.labctl.fault.outage;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;
import turtlelab.labctl.fault.traffic.ClientState;
import turtlelab.labctl.fault.traffic.KeyRange;

/**
 * A writer that changes keys without knowing what their values mean: it writes their present values again. It invents a
 * key only if the client's ranges under a prefix are all empty.
 *
 * @param watched the ranges of the client's v3 watches before the fault
 * @param polled the ranges that it reads serializably again and again, where only a change can show a stale read
 */
record KeyRewriter(OutageContext context, List<KeyRange> watched, List<KeyRange> polled) {
    private static final String INVENTED_NAME = "labctl";
    private static final String UNWATCHED_KEY = "labctl-unwatched";
    private static final int KEYS_PER_RANGE = 2;

    static KeyRewriter of(OutageContext context) {
        if (context.options().rewritten().isEmpty()) {
            return new KeyRewriter(context, List.of(), List.of());
        }
        var client = context.target().readClient();
        return new KeyRewriter(
                context,
                client.watches().stream()
                        .filter(it -> !it.onV2())
                        .map(ClientState.Watch::keys)
                        .toList(),
                client.polls().stream()
                        .filter(ClientState.Poll::isSerializable)
                        .map(ClientState.Poll::keys)
                        .toList());
    }

    /**
     * Changes the keys, and then adds a revision that the client does not watch, if there can be one. A client that
     * wrongly resumes at the latest revision would otherwise get the last change after all.
     */
    void rewrite() throws InterruptedException {
        changeKeys();
        if (watched.stream().anyMatch(it -> it.contains(UNWATCHED_KEY))) {
            changeKeys();
        } else if (!watched.isEmpty()) {
            context.options().beforeWrite().accept(UNWATCHED_KEY);
            context.target().put(UNWATCHED_KEY, "");
            context.target().delete(UNWATCHED_KEY);
        }
    }

    private void changeKeys() throws InterruptedException {
        for (var prefix : context.options().rewritten()) {
            var ranges = Stream.concat(watched.stream(), polled.stream())
                    .filter(it -> it.overlaps(prefix))
                    .toList();
            if (!rewriteUnder(prefix, ranges)) {
                invent(prefix, ranges);
            }
        }
    }

    /** Returns whether any key has changed. */
    private boolean rewriteUnder(String prefix, List<KeyRange> ranges) throws InterruptedException {
        var existing = context.target().listKeys(prefix);
        var picked = new LinkedHashSet<String>();
        for (var range : ranges) {
            existing.stream().filter(range::contains).limit(KEYS_PER_RANGE).forEach(picked::add);
        }
        boolean hasChanged = false;
        for (var key : picked) {
            context.options().beforeWrite().accept(key);
            hasChanged |= context.target().rewrite(key);
        }
        return hasChanged;
    }

    private void invent(String prefix, List<KeyRange> ranges) throws InterruptedException {
        for (var range : ranges) {
            for (var key :
                    List.of(prefix + INVENTED_NAME, range.commonPrefix() + INVENTED_NAME, range.commonPrefix())) {
                // A key that exists is never overwritten, even if it was not among the listed ones.
                if (key.startsWith(prefix)
                        && range.contains(key)
                        && context.target().count(key) == 0) {
                    context.options().beforeWrite().accept(key);
                    context.target().put(key, OutageOptions.INVENTED_VALUE);
                    return;
                }
            }
        }
    }
}
