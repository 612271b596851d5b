package turtlelab.node.night;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.api.SnapshotRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import turtlelab.node.app.snapshot.SnapshotCommand;
import turtlelab.node.night.client.Clients;
import turtlelab.node.night.cluster.Conviction;
import turtlelab.node.night.cluster.Portrait;
import turtlelab.node.night.cluster.Turtle;
import turtlelab.node.night.cluster.Turtles;

/**
 * A helper that snapshots a member while clients write, and restores a new cluster from it.
 */
final class Backup {
    private static final int WRITTEN_FOR_NOTHING_MILLIS = 200;
    private static final Pattern REVISION = Pattern.compile("\"revision\":(\\d+)");

    private final Turtles turtles;
    private final Clients clients;
    private final Path file;
    private int restored;

    Backup(Turtles turtles, Clients clients, Path directory) {
        this.turtles = turtles;
        this.clients = clients;
        this.file = directory.resolve("snapshot");
    }

    /**
 * Writes between the snapshot and the restore are lost, and the clients are informed. A snapshot reports its revision; for the v2 index only an earlier value is known.
 */
    String restore(Turtle of) throws Conviction, IOException, InterruptedException {
        turtles.raise();
        long index = Portrait.of(of).index();
        save(of);
        TimeUnit.MILLISECONDS.sleep(WRITTEN_FOR_NOTHING_MILLIS);
        clients.hold();
        try {
            long revision = revision();
            makeCluster();
            turtles.raise();
            clients.rewind(revision, index);
            return "made a new cluster of the snapshot of %s at revision %d"
                    .formatted(of.name(), revision);
        } finally {
            clients.letGo();
        }
    }

    private void save(Turtle of) throws IOException {
        try (var out = Files.newOutputStream(file)) {
            var parts = of.upkeep().snapshot(SnapshotRequest.getDefaultInstance());
            while (parts.hasNext()) {
                parts.next().getBlob().writeTo(out);
            }
        }
    }

    private long revision() throws Conviction {
        var told = REVISION.matcher(run("status", file.toString()));
        if (!told.find()) {
            throw new Conviction("snapshot status printed no revision");
        }
        return Long.parseLong(told.group(1));
    }

    private void makeCluster() throws Conviction, IOException, InterruptedException {
        restored++;
        for (var member : turtles.all()) {
            member.kill();
        }
        for (var member : turtles.all()) {
            member.wipe();
            run(
                    "restore",
                    file.toString(),
                    "--name=" + member.name(),
                    "--data-dir=" + member.node().directory(),
                    "--initial-cluster=" + turtles.list(),
                    "--initial-cluster-token=night-" + restored,
                    "--initial-advertise-peer-urls=" + member.node().peerUrl());
        }
        turtles.foundAgain();
    }

    private static String run(String... words) throws Conviction {
        var said = new ByteArrayOutputStream();
        var stream = new PrintStream(said, true, UTF_8);
        if (new SnapshotCommand(stream, stream).run(List.of(words)) != 0) {
            throw new Conviction("turtled snapshot " + words[0] + ": " + said.toString(UTF_8));
        }
        return said.toString(UTF_8);
    }
}
