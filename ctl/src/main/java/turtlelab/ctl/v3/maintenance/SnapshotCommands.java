package turtlelab.ctl.v3.maintenance;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import turtlelab.ctl.client.CallFailed;
import turtlelab.ctl.client.GrpcCluster;
import turtlelab.ctl.display.Display;
import turtlelab.ctl.display.SnapshotStatus;
import turtlelab.ctl.flag.CtlFailure;
import turtlelab.ctl.flag.Flags;
import turtlelab.ctl.setting.Snapshots;
import turtlelab.ctl.v3.Failures;
import turtlelab.ctl.wire.Json;
import turtlelab.join.base.Streams;

/** {@code snapshot save|status|restore}. The last two run {@code turtled snapshot}. */
public final class SnapshotCommands {
    private static final int INTERRUPTED = 5;

    private final Display display;
    private final Streams streams;
    private final Snapshots snapshots;

    public SnapshotCommands(Display display, Streams streams, Snapshots snapshots) {
        this.display = display;
        this.streams = streams;
        this.snapshots = snapshots;
    }

    /**
 * Saves the state of one member.
 * @param cluster with a timeout long enough for a large state
 */
    public void save(Flags flags, GrpcCluster cluster) throws CallFailed {
        if (flags.words().size() != 1) {
            throw Failures.badArguments("snapshot save expects one argument");
        }
        var endpoints = cluster.endpoints();
        if (endpoints.size() != 1) {
            throw new CtlFailure(
                    INTERRUPTED,
                    "Error: snapshot must be requested to one selected node, not multiple ["
                            + String.join(" ", endpoints)
                            + "]");
        }
        var file = flags.words().getFirst();
        try {
            SnapshotDownload.to(Path.of(file), cluster);
        } catch (IOException e) {
            throw new CtlFailure(INTERRUPTED, "Error: " + e.getMessage());
        }
        streams.out().println("Snapshot saved at " + file);
    }

    public void status(Flags flags) {
        if (flags.words().size() != 1) {
            throw Failures.badArguments("snapshot status requires exactly one argument");
        }
        var output = turtled(List.of("status", flags.words().getFirst()));
        var told =
                Json.parse(output.out())
                        .orElseThrow(
                                () -> new CtlFailure(Failures.FAILED, "Error: " + output.out()));
        display.snapshot(
                new SnapshotStatus(
                        told.at("hash").number(),
                        told.at("revision").number(),
                        told.at("totalKey").number(),
                        told.at("totalSize").number()));
    }

    public void restore(Flags flags, List<String> names) {
        if (flags.words().size() != 1) {
            throw Failures.badArguments("snapshot restore requires exactly one argument");
        }
        var words = new ArrayList<>(List.of("restore", flags.words().getFirst()));
        for (var name : names) {
            flags.text(name).ifPresent(value -> words.add("--" + name + "=" + value));
        }
        streams.err().print(turtled(words).err());
    }

    private Snapshots.Told turtled(List<String> words) {
        var told = snapshots.run(words);
        if (!told.succeeded()) {
            throw new CtlFailure(Failures.FAILED, told.err().strip());
        }
        return told;
    }
}
