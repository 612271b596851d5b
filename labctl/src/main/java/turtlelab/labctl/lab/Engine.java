package turtlelab.labctl.lab;

import com.fasterxml.jackson.annotation.JsonValue;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/** The server that a node runs: turtled, or real etcd for comparison. */
public enum Engine {
    TURTLED,
    ETCD;

    /** As it is written in {@code lab.yaml} and on the command line. */
    @JsonValue
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** An error with migration steps if this data dir belongs to the other engine. */
    public Optional<String> dataDirError(Path data) {
        var database = data.resolve("member/snap/db");
        boolean isTurtled = Files.exists(data.resolve("member/state.mv"));
        return switch (this) {
            case ETCD ->
                    Optional.of(
                                    ("%s is the data dir of a turtled, which etcd cannot read:"
                                         + " start turtled on it, run `etcdctl snapshot save FILE`,"
                                         + " and create a new lab with `labctl up --engine etcd"
                                         + " --from FILE`")
                                            .formatted(data))
                            .filter(_ -> isTurtled);
            case TURTLED ->
                    Optional.of(
                                    ("%s is the data dir of etcd itself: move it away, and create a"
                                                    + " new lab with `labctl up --from` and its"
                                                    + " member/snap/db")
                                            .formatted(data))
                            .filter(_ -> !isTurtled && Files.exists(database));
        };
    }

    @Override
    public String toString() {
        return id();
    }
}
