package turtlelab.node.app.maintenance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import turtlelab.node.base.Bytes;

/** The content of all files below a directory, by relative path. Lock files have none. */
record DataDirImage(SortedMap<String, Bytes> files) {

    static DataDirImage of(Path directory) throws IOException {
        var files = new TreeMap<String, Bytes>();
        try (var all = Files.walk(directory)) {
            for (var file : all.filter(Files::isRegularFile)
                    .filter(it -> !it.endsWith("lock") && !it.toString().endsWith(".tmp"))
                    .toList()) {
                files.put(directory.relativize(file).toString(), Bytes.wrap(Files.readAllBytes(file)));
            }
        }
        return new DataDirImage(files);
    }

    DataDirImage with(String file, byte[] content) {
        var changed = new TreeMap<>(files);
        changed.put(file, Bytes.wrap(content));
        return new DataDirImage(changed);
    }

    void writeTo(Path directory) throws IOException {
        for (var file : files.entrySet()) {
            var target = directory.resolve(file.getKey());
            Files.createDirectories(Objects.requireNonNull(target.getParent()));
            Files.write(target, file.getValue().raw());
        }
    }

    /** The files that were changed, created or deleted. */
    List<String> differencesTo(DataDirImage other) {
        return Stream.concat(files.keySet().stream(), other.files.keySet().stream())
                .distinct()
                .filter(it -> !Objects.equals(files.get(it), other.files.get(it)))
                .toList();
    }
}
