package turtlelab.system.operator;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import turtlelab.common.flags.NodeFlags;
import turtlelab.drivers.exec.FileTree;

/** The settings file of one node, and the directories that it names. */
record NodeFiles(Path labFolder, int node) {
    /** The node's working directory. */
    Path home() {
        return labFolder.resolve(".lab/turtle" + node);
    }

    /** A place for the node's files that is outside the lab's own folder, as a second disk would be. */
    Path otherDisk() {
        return labFolder.resolve("disk" + node);
    }

    Path data() {
        return home().resolve(get("data-dir").orElseGet(() -> get("name").orElse("default") + ".etcd"));
    }

    Path wal() {
        return get("wal-dir").map(home()::resolve).orElseGet(() -> data().resolve("member/wal"));
    }

    /** Where labctl keeps the data that it has replaced. */
    Path oldCopy() {
        return home().resolve("data.replaced");
    }

    /** All files of the data and WAL directories, in a fixed order. */
    List<Path> listDataFiles() {
        var files = new TreeSet<>(listBelow(data()));
        files.addAll(listBelow(wal()));
        return List.copyOf(files);
    }

    /** Unlike {@link Files#walk}, this tolerates files that a running node deletes. */
    static List<Path> listBelow(Path path) {
        var children = path.toFile().listFiles();
        if (children == null) {
            return Files.isRegularFile(path) ? List.of(path) : List.of();
        }
        return Stream.of(children)
                .flatMap(it -> listBelow(it.toPath()).stream())
                .toList();
    }

    void deleteData() {
        FileTree.remove(wal());
        FileTree.remove(data());
    }

    Optional<String> get(String flag) {
        var prefix = prefixOf(flag);
        return readSettings().stream()
                .filter(it -> it.startsWith(prefix))
                .map(it -> it.substring(prefix.length()).replace("\"", ""))
                .filter(it -> !it.isEmpty())
                .findFirst();
    }

    /** Replaces the line of a flag, or removes it if there is no value. */
    void set(String flag, Optional<String> value) throws IOException {
        var lines = new ArrayList<>(readSettings());
        lines.removeIf(it -> it.startsWith(prefixOf(flag)));
        value.ifPresent(it -> lines.add(prefixOf(flag) + '"' + it + '"'));
        Files.write(settings(), lines);
    }

    Path settings() {
        return home().resolve("turtled.conf");
    }

    private List<String> readSettings() {
        try {
            return Files.exists(settings()) ? Files.readAllLines(settings()) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String prefixOf(String flag) {
        return NodeFlags.find(flag).orElseThrow().variable() + "=";
    }
}
