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

    /**
     * An error with migration steps if etcd is to run on turtled's data dir. turtled checks its
     * own.
     */
    public Optional<String> dataDirError(Path data) {
        if (this == TURTLED || !Files.exists(data.resolve("member/state.mv"))) {
            return Optional.empty();
        }
        return Optional.of(("%s is the data dir of a turtled, which etcd cannot read:"
                        + " start turtled on it, run `etcdctl snapshot save FILE`,"
                        + " and create a new lab with `labctl up --engine etcd --from FILE`")
                .formatted(data));
    }

    @Override
    public String toString() {
        return id();
    }
}
