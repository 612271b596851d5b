package turtlelab.node.app.snapshot;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import turtlelab.common.text.GoText;
import turtlelab.node.base.UrlSet;
import turtlelab.node.discovery.BootstrapFlags;

/**
 * The flags of {@code snapshot restore}: etcdctl's with its defaults, and two more from etcdutl
 * 3.5.
 */
record RestoreFlags(
        BootstrapFlags bootstrap, Path dataDir, Path walDir, boolean skipHashCheck, SnapshotRestorer.Bump bump) {
    /** The index has 39 bits for a revision, and the cluster needs room after the bump. */
    private static final long MAX_BUMP = 500_000_000_000L;

    private static final String URL = "http://localhost:2380";
    private static final Map<String, String> DEFAULTS = Map.of(
            "name",
            "default",
            "initial-cluster",
            "default=" + URL,
            "initial-cluster-token",
            "etcd-cluster",
            "initial-advertise-peer-urls",
            URL,
            "data-dir",
            "",
            "wal-dir",
            "",
            "skip-hash-check",
            "false",
            "initial-memory-map-size",
            "0",
            "bump-revision",
            "0",
            "mark-compacted",
            "false");
    private static final Set<String> BOOLEAN_FLAGS = Set.of("skip-hash-check", "mark-compacted");

    /**
     * Parses the arguments after the file name.
     *
     * @throws IllegalArgumentException with a user-facing message
     */
    static RestoreFlags parse(List<String> args) {
        var values = new HashMap<>(DEFAULTS);
        for (var rest = args.iterator(); rest.hasNext(); ) {
            parseFlag(rest.next(), rest, values);
        }
        var name = values.getOrDefault("name", "");
        var data = values.getOrDefault("data-dir", "");
        var dataDir = Path.of(data.isEmpty() ? name + ".etcd" : data);
        var wal = values.getOrDefault("wal-dir", "");
        var list = new BootstrapFlags.InitialList(
                values.getOrDefault("initial-cluster", ""), values.getOrDefault("initial-cluster-token", ""));
        var urls = UrlSet.parse(values.getOrDefault("initial-advertise-peer-urls", ""));
        return new RestoreFlags(
                new BootstrapFlags(name, urls, list, false),
                dataDir,
                wal.isEmpty() ? dataDir.resolve("member").resolve("wal") : Path.of(wal),
                bool(values, "skip-hash-check"),
                new SnapshotRestorer.Bump(
                        revisions(values.getOrDefault("bump-revision", "")), bool(values, "mark-compacted")));
    }

    private static void parseFlag(String arg, Iterator<String> rest, Map<String, String> values) {
        if (!arg.startsWith("--")) {
            throw new IllegalArgumentException("unexpected argument \"" + arg + "\"");
        }
        var equals = arg.indexOf('=');
        var name = equals < 0 ? arg.substring(2) : arg.substring(2, equals);
        if (!DEFAULTS.containsKey(name)) {
            throw new IllegalArgumentException("unknown flag: --" + name);
        }
        if (equals >= 0) {
            values.put(name, arg.substring(equals + 1));
        } else if (BOOLEAN_FLAGS.contains(name)) {
            values.put(name, "true");
        } else if (rest.hasNext()) {
            values.put(name, rest.next());
        } else {
            throw new IllegalArgumentException("flag needs an argument: --" + name);
        }
    }

    /** A warning about flags that etcd refuses. */
    Optional<String> warning() {
        if ((bump.revisions() > 0) == bump.marksCompacted()) {
            return Optional.empty();
        }
        return Optional.of("etcd needs --bump-revision and --mark-compacted together: "
                + (bump.marksCompacted()
                        ? "without a bump, clients may see a revision twice"
                        : "without the mark, watchers keep their stale caches"));
    }

    private static boolean bool(Map<String, String> values, String name) {
        return GoText.parseBool(values.getOrDefault(name, ""))
                .orElseThrow(() -> new IllegalArgumentException("--" + name + " is true or false"));
    }

    private static long revisions(String text) {
        long revisions = GoText.parseInt(text).orElse(-1);
        if (revisions < 0 || revisions > MAX_BUMP) {
            throw new IllegalArgumentException("--bump-revision must be a number of revisions, at most " + MAX_BUMP);
        }
        return revisions;
    }
}
