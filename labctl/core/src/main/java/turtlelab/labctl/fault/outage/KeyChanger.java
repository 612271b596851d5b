package turtlelab.labctl.fault.outage;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.fault.traffic.ClientState;

/** A writer of the keys that change during one outage. It alters only its own keys, and runs the user's commands. */
final class KeyChanger {
    private static final String NAME = "outage-";
    private static final int CREATED_KEYS = 3;

    private final OutageContext context;
    private final OutageTarget target;
    private final KeyRewriter rewriter;
    private final List<String> keysToDelete = new ArrayList<>();

    /** An outage that changes the keys at some point of its course. */
    interface Injection {
        Fault run(KeyChanger keys) throws InterruptedException;
    }

    KeyChanger(OutageContext context) {
        this.context = context;
        this.target = context.target();
        this.rewriter = KeyRewriter.of(context);
    }

    /** Shows the client's watches a key, which the injection then deletes. The key is gone even if that fails. */
    static Fault runWithDeletion(OutageContext context, Injection injection) throws InterruptedException {
        var keys = new KeyChanger(context);
        try {
            for (var prefix : context.changedPrefixes()) {
                keys.showKeyToDelete(prefix + NAME + 0);
            }
            return injection.run(keys);
        } finally {
            keys.deleteShownKeys();
        }
    }

    /** A watch that filters out puts never gets the key, and TLS hides who does. So the wait may end without it. */
    private void showKeyToDelete(String key) throws InterruptedException {
        if (!target.isTls() && watchesOn(key).findAny().isEmpty()) {
            return;
        }
        keysToDelete.add(key);
        context.options().beforeWrite().accept(key);
        long revision = target.put(key, NAME + "0-created");
        var limit = context.options().timeout().dividedBy(target.isTls() ? 30 : 6);
        var _ = context.awaitWithin(limit, () -> watchesOn(key).anyMatch(it -> it.delivered() >= revision));
    }

    private Stream<ClientState.Watch> watchesOn(String key) {
        return target.readClient().watches().stream()
                .filter(it -> !it.onV2() && it.keys().contains(key));
    }

    private void deleteShownKeys() throws InterruptedException {
        while (!keysToDelete.isEmpty()) {
            target.delete(keysToDelete.removeFirst());
        }
    }

    /** The deletions come first, so that the number of keys never exceeds its final value. */
    void change() throws InterruptedException {
        deleteShownKeys();
        for (var prefix : context.changedPrefixes()) {
            changeUnder(prefix);
        }
        rewriter.rewrite();
        context.options().commands().forEach(it -> it.accept(target.endpoints()));
    }

    /** Creates three keys, and updates the last of them and an earlier one. No value is ever repeated. */
    private void changeUnder(String prefix) throws InterruptedException {
        long before = target.count(prefix + NAME);
        for (int i = 1; i <= CREATED_KEYS; i++) {
            put(prefix, before + i, "created");
        }
        put(prefix, Math.max(1, before - 1), "updated");
        put(prefix, before + CREATED_KEYS, "updated");
    }

    private void put(String prefix, long number, String change) throws InterruptedException {
        var name = NAME + number;
        context.options().beforeWrite().accept(prefix + name);
        target.put(prefix + name, name + "-" + change);
    }
}
