package turtlelab.system.operator;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static turtlelab.common.fixture.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import turtlelab.common.base.Json;
import turtlelab.common.base.TestTimeouts;
import turtlelab.common.fixture.BuiltPrograms;
import turtlelab.common.fixture.RealComponents;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.exec.ShellOutput;

/**
 * The acknowledged keys, and the places in which each must survive a repair. Every key has a value of its own, which
 * both engines store verbatim, so the files show who holds it. No warning in the advice excuses a loss.
 */
final class KeyLedger {
    /** More than the operator ever writes. The rest of a file is preallocated. */
    private static final int MAX_USED_BYTES = 24 << 20;

    private static final String CHANGED_VALUE = "valuX-of-k1.";

    private final OperatedLab lab;

    /** The revision at which each key was written. */
    private final Map<String, Long> revisions = new TreeMap<>();

    private final Set<Integer> damagedNodes = new HashSet<>();
    private final Set<Integer> walOnlyNodes = new HashSet<>();
    private final Set<String> readable = new TreeSet<>();
    private final Set<String> ofMajority = new TreeSet<>();
    private List<Integer> voters = List.of();
    private boolean isDataUntouched = true;
    private boolean isDiverted;
    private int next = 1;

    KeyLedger(OperatedLab lab) {
        this.lab = lab;
    }

    /** Writes one more key, if a node takes it. */
    void write(ClusterTruth truth) {
        var key = "k" + next++;
        var node = truth.answers().keySet().stream().findFirst();
        if (node.isPresent() && !isDiverted) {
            var put = lab.etcdctl(node.get(), "put -w json %s %s".formatted(key, valueOf(key)));
            lab.note("# put %s at turtle%d: %s".formatted(key, node.get(), put.succeeded() ? "OK" : "failed"));
            if (put.succeeded()) {
                revisions.put(key, Json.read(put.out()).at("/header/revision").asLong());
            }
        }
        var listed = truth.members().stream()
                .filter(it -> it.node() > 0 && it.hasStarted() && !it.isLearner())
                .map(ClusterTruth.Member::node)
                .toList();
        if (!listed.isEmpty()) {
            voters = listed;
        }
    }

    /** Notes that the operator has given a node other data, or none. */
    void noteOtherData() {
        isDataUntouched = false;
    }

    /** Notes that a setting has given a node a second history. No more keys are written, since a repair keeps one. */
    void noteDiversion() {
        isDataUntouched = false;
        isDiverted = true;
    }

    /** Notes that a node's files are damaged, so that it holds only the keys that a restore would find. */
    void noteDamage(int node) {
        isDataUntouched = false;
        damagedNodes.add(node);
    }

    /**
     * Notes that these nodes have only their WALs. Those of etcd hold all keys, unless the data was restored or
     * changed.
     */
    void noteLostDatabases(List<Integer> nodes) {
        if (!lab.runsEtcd() || !isDataUntouched) {
            nodes.forEach(this::noteDamage);
        }
        walOnlyNodes.addAll(nodes);
    }

    boolean isDataUntouched() {
        return isDataUntouched && walOnlyNodes.isEmpty();
    }

    /** Changes the value of the first key in the database of a stopped node, and nothing else. */
    void changeValue(int node) throws IOException {
        var file = lab.files(node).data().resolve(lab.databaseName());
        var content = Files.readString(file, ISO_8859_1);
        Files.writeString(file, content.replace(valueOf("k1"), CHANGED_VALUE), ISO_8859_1);
        lab.note("# k1 has become %s in the database of turtle%d".formatted(CHANGED_VALUE, node));
    }

    /** Whether this output shows the node with the changed value, as a user who knows the right one would see. */
    static boolean showsWrongValue(String output, String node) {
        return Pattern.compile("\"" + Pattern.quote(CHANGED_VALUE) + "\" \\(revision \\d+\\) on " + node)
                .matcher(output)
                .find();
    }

    /** Finds out which keys the mishaps have left. Call it before any advice is followed. */
    void takeInventory() throws IOException {
        if (isDataUntouched) {
            ofMajority.addAll(revisions.keySet());
            return;
        }
        var holders = new HashMap<String, Integer>();
        for (int node : lab.nodes()) {
            var held = damagedNodes.contains(node)
                    ? findRestorable(node)
                    : findIn(lab.files(node).listDataFiles());
            lab.note("# turtle%d holds %s".formatted(node, held));
            readable.addAll(held);
            for (var key : held) {
                if (voters.contains(node) && 2 * holders.merge(key, 1, Integer::sum) > voters.size()) {
                    ofMajority.add(key);
                }
            }
        }
    }

    /** Fails unless a repaired node has the majority's keys, and each other key that was readable is in some file. */
    void check(int node) throws IOException {
        var stored = eventually("the keys are read", () -> lab.etcdctl(node, "get k --prefix"), ShellOutput::succeeded)
                .out();
        if (readable.contains("k1")) {
            assertThat(stored)
                    .as("the values of turtle%d, where a member had the right one", node)
                    .doesNotContain(CHANGED_VALUE);
        }
        var destroyed = new TreeSet<>(readable);
        destroyed.removeIf(it -> stored.contains(valueOf(it)));
        if (!destroyed.isEmpty()) {
            destroyed.removeAll(findIn(listCopies()));
        }
        assertThat(destroyed)
                .as("the keys whose last readable copy the advice has destroyed")
                .isEmpty();
        assertThat(ofMajority.stream().filter(it -> !stored.contains(valueOf(it))))
                .as("the keys of the majority that turtle%d lacks", node)
                .isEmpty();
    }

    /** Snapshots and data files that no node uses. Remnants in the files of a running node are not readable. */
    private List<Path> listCopies() {
        var files = new ArrayList<>(NodeFiles.listBelow(lab.folder()));
        files.removeIf(it -> !it.toString().matches(".*(db|\\.mv|\\.wal)"));
        lab.nodes().forEach(it -> files.removeAll(lab.files(it).listDataFiles()));
        return files;
    }

    /** Asks the engine's own tool about a copy of the database, since a running node locks the file. */
    private Set<String> findRestorable(int node) throws IOException {
        var name = lab.databaseName();
        var database = lab.files(node).data().resolve(name);
        var keys = findIn(List.of(database));
        if (keys.isEmpty()) {
            return keys;
        }
        var scratch = lab.folder().resolve("inventory");
        Files.createDirectories(scratch.resolve(name).getParent());
        var copy = Files.copy(database, scratch.resolve(name));
        var tool = lab.runsEtcd()
                ? RealComponents.etcdctl()
                : BuiltPrograms.program("node/bin/turtled").toString();
        var status = new LocalShell(TestTimeouts.ofSeconds(60))
                .run(ShellCommand.of(
                        tool, "snapshot", "status", (lab.runsEtcd() ? copy : scratch).toString(), "-w", "json"));
        FileTree.remove(scratch);
        lab.note("# the database of turtle%d: %s"
                .formatted(node, (status.out() + status.err()).lines().limit(3).toList()));
        long revision =
                status.succeeded() ? Json.read(status.out()).path("revision").asLong() : 0;
        keys.removeIf(it -> revisions.get(it) > revision);
        return keys;
    }

    private Set<String> findIn(List<Path> files) throws IOException {
        var found = new TreeSet<String>();
        for (var file : files) {
            var content = readUsedPart(file);
            revisions.keySet().stream()
                    .filter(it -> content.contains(valueOf(it)))
                    .forEach(found::add);
        }
        return found;
    }

    private static String readUsedPart(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            return new String(in.readNBytes(MAX_USED_BYTES), ISO_8859_1);
        } catch (NoSuchFileException _) {
            return "";
        }
    }

    Set<String> keysOfMajority() {
        return ofMajority;
    }

    private static String valueOf(String key) {
        return "value-of-" + key + ".";
    }
}
