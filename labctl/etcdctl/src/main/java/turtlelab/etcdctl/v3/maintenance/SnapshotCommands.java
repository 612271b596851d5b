package turtlelab.etcdctl.v3.maintenance;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import turtlelab.common.base.LightJson;
import turtlelab.common.base.StdStreams;
import turtlelab.etcdctl.client.GrpcCallException;
import turtlelab.etcdctl.client.GrpcCluster;
import turtlelab.etcdctl.context.SnapshotRunner;
import turtlelab.etcdctl.display.Display;
import turtlelab.etcdctl.display.SnapshotStatus;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.flag.FlagSpec;
import turtlelab.etcdctl.flag.ParsedFlags;
import turtlelab.etcdctl.v3.CtlErrors;

/** {@code snapshot save|status|restore}. The last two run {@code turtled snapshot}. */
public final class SnapshotCommands {
    private static final int INTERRUPTED = 5;

    private final Display display;
    private final StdStreams streams;
    private final SnapshotRunner snapshotRunner;

    public SnapshotCommands(Display display, StdStreams streams, SnapshotRunner snapshotRunner) {
        this.display = display;
        this.streams = streams;
        this.snapshotRunner = snapshotRunner;
    }

    /**
     * Saves the state of one member.
     *
     * @param cluster with a timeout long enough for a large state
     */
    public void save(ParsedFlags flags, GrpcCluster cluster) throws GrpcCallException {
        if (flags.args().size() != 1) {
            throw CtlErrors.badArguments("snapshot save expects one argument");
        }
        var endpoints = cluster.endpoints();
        if (endpoints.size() != 1) {
            throw new CtlException(
                    INTERRUPTED,
                    "Error: snapshot must be requested to one selected node, not multiple ["
                            + String.join(" ", endpoints)
                            + "]\nname one: ETCDCTL_ENDPOINTS=" + endpoints.getFirst() + " etcdctl snapshot save FILE");
        }
        var file = flags.args().getFirst();
        try {
            SnapshotDownload.to(Path.of(file), cluster);
        } catch (IOException e) {
            throw new CtlException(INTERRUPTED, "Error: " + e.getMessage());
        }
        streams.out().println("Snapshot saved at " + file);
    }

    public void status(ParsedFlags flags) {
        if (flags.args().size() != 1) {
            throw CtlErrors.badArguments("snapshot status requires exactly one argument");
        }
        var output = turtled(List.of("status", flags.args().getFirst()));
        var result = LightJson.parse(output.out())
                .orElseThrow(() -> new CtlException(CtlErrors.FAILED, "Error: " + output.out()));
        display.snapshot(new SnapshotStatus(
                result.at("hash").number(),
                result.at("revision").number(),
                result.at("totalKey").number(),
                result.at("totalSize").number()));
    }

    public void restore(ParsedFlags flags, List<FlagSpec> known) {
        if (flags.args().size() != 1) {
            throw CtlErrors.badArguments("snapshot restore requires exactly one argument");
        }
        var args = new ArrayList<>(List.of("restore", flags.args().getFirst()));
        for (var flag : known) {
            flags.text(flag.name()).ifPresent(value -> args.add("--" + flag.name() + "=" + value));
        }
        streams.err().print(turtled(args).err());
    }

    private SnapshotRunner.Result turtled(List<String> args) {
        var result = snapshotRunner.run(args);
        if (!result.succeeded()) {
            throw new CtlException(CtlErrors.FAILED, result.err().strip());
        }
        return result;
    }
}
