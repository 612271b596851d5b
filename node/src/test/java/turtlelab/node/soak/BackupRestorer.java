package turtlelab.node.soak;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import turtlelab.api.SnapshotRequest;
import turtlelab.node.app.snapshot.NodeSnapshotCommand;
import turtlelab.node.soak.client.SoakClients;
import turtlelab.node.soak.cluster.SoakCluster;
import turtlelab.node.soak.cluster.SoakMember;
import turtlelab.node.soak.cluster.SoakViolationException;

/** A helper that snapshots a member while clients write, and restores a new cluster from it. */
final class BackupRestorer {
    private static final int LOST_WRITES_MILLIS = 200;
    private static final Pattern REVISION = Pattern.compile("\"revision\":(\\d+)");

    private final SoakCluster soakCluster;
    private final SoakClients clients;
    private final Path file;
    private int restored;

    BackupRestorer(SoakCluster soakCluster, SoakClients clients, Path directory) {
        this.soakCluster = soakCluster;
        this.clients = clients;
        this.file = directory.resolve("snapshot");
    }

    /**
     * Writes between the snapshot and the restore are lost, and the clients are informed. A
     * snapshot reports its revision; for the v2 index only an earlier value is known.
     */
    String restore(SoakMember of) throws SoakViolationException, IOException, InterruptedException {
        soakCluster.startAll();
        long index = of.v2Index();
        save(of);
        TimeUnit.MILLISECONDS.sleep(LOST_WRITES_MILLIS);
        clients.pause();
        try {
            long revision = revision();
            makeCluster();
            soakCluster.startAll();
            clients.rewind(revision, index);
            return "made a new cluster of the snapshot of %s at revision %d".formatted(of.name(), revision);
        } finally {
            clients.resume();
        }
    }

    private void save(SoakMember of) throws IOException {
        try (var out = Files.newOutputStream(file)) {
            var parts = of.maintenance().snapshot(SnapshotRequest.getDefaultInstance());
            while (parts.hasNext()) {
                parts.next().getBlob().writeTo(out);
            }
        }
    }

    private long revision() throws SoakViolationException {
        var told = REVISION.matcher(run("status", file.toString()));
        if (!told.find()) {
            throw new SoakViolationException("snapshot status printed no revision");
        }
        return Long.parseLong(told.group(1));
    }

    private void makeCluster() throws SoakViolationException, IOException, InterruptedException {
        restored++;
        for (var member : soakCluster.all()) {
            member.kill();
        }
        for (var member : soakCluster.all()) {
            member.wipe();
            run(
                    "restore",
                    file.toString(),
                    "--name=" + member.name(),
                    "--data-dir=" + member.node().directory(),
                    "--initial-cluster=" + soakCluster.initialCluster(),
                    "--initial-cluster-token=night-" + restored,
                    "--initial-advertise-peer-urls=" + member.node().peerUrl());
        }
        soakCluster.bootstrapAgain();
    }

    private static String run(String... args) throws SoakViolationException {
        var output = new ByteArrayOutputStream();
        var stream = new PrintStream(output, true, UTF_8);
        if (new NodeSnapshotCommand(stream, stream).run(List.of(args)) != 0) {
            throw new SoakViolationException("turtled snapshot " + args[0] + ": " + output.toString(UTF_8));
        }
        return output.toString(UTF_8);
    }
}
