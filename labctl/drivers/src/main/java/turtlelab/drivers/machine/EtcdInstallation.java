package turtlelab.drivers.machine;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.NodePath;
import turtlelab.drivers.exec.ShellCommand;

/**
 * A release of etcd on one machine. It is uploaded beside the release that runs, so that it can be tried before the
 * node stops.
 */
public final class EtcdInstallation {
    private static final String SCRIPT = "etcd.sh";
    private static final String RECEIVE = "mkdir -p \"${0%/*}\" && cat >\"$0\" && chmod 755 \"$0\"";

    /** On arm64, etcd 3.4 needs the variable even for this. */
    private static final String TRY = "ETCD_UNSUPPORTED_ARCH=arm64 \"$0/etcd\" --version && sync && : >\"$0/complete\"";

    private final SshShell shell;
    private final Path server;
    private final NodePath folder;

    /** The installation of this file of the host. Its checksum tells two builds of one version apart. */
    public EtcdInstallation(SshShell shell, Path server, String version) {
        this.shell = shell;
        this.server = server;
        this.folder = new NodePath("/opt/etcd/%s-%08x".formatted(version, checksum(server)));
    }

    private static long checksum(Path file) {
        try (var in = new CheckedInputStream(Files.newInputStream(file), new CRC32())) {
            in.transferTo(OutputStream.nullOutputStream());
            return in.getChecksum().getValue();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The uploaded server. */
    public NodePath program() {
        return folder.resolve("etcd");
    }

    public boolean isUploaded() {
        return shell.run(
                        ShellCommand.of("test", "-e", folder.resolve("complete").toString()))
                .succeeded();
    }

    /**
     * Creates the unit, and uploads the server with these clients.
     *
     * @throws LabException if the machine cannot run the server
     */
    public void upload(List<Path> clients) {
        shell.expect(GuestScript.command(SCRIPT, "prepare"));
        send(server, program());
        clients.forEach(it -> send(it, folder.resolve(String.valueOf(it.getFileName()))));
        var output = shell.run(ShellCommand.of("/bin/sh", "-c", TRY, folder.toString()));
        if (!output.succeeded()) {
            throw LabException.invalid(("%s does not run on %s (%s): install etcd's own build with"
                            + " `labctl tools install --for-machines etcd@VERSION`, and name that version")
                    .formatted(server, shell.machine(), output.err().strip()));
        }
    }

    private void send(Path file, NodePath target) {
        shell.upload(file, ShellCommand.of("/bin/sh", "-c", RECEIVE, target.toString()));
    }

    /** Puts the uploaded programs in {@code /usr/bin}, for the unit's next start. */
    public void activate() {
        shell.expect(GuestScript.command(SCRIPT, "activate", folder.toString()));
    }
}
