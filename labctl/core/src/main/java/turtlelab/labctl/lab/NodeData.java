package turtlelab.labctl.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.NodePath;
import turtlelab.drivers.exec.Shell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.machine.MachineDriver;

/**
 * The data files of one node. A user may name any directory for them, so only what the engines create in it is ever
 * moved or deleted.
 */
public record NodeData(LiveLab lab, NodeSpec node, NodePath directory, NodePath wal) {
    private static final Duration COPY_TIMEOUT = Duration.ofHours(1);

    /** The scripts get the data directory, the WAL directory and the place of the old data as $0, $1 and $2. */
    private static final String DELETE = """
            rm -rf "$0/member" && rm -f "$1"/*.wal "$1"/[01].tmp "$1/identity"
            """;

    /** The earlier copy is deleted last, so that an interruption loses neither. */
    private static final String SET_ASIDE = """
            set -e; umask 077
            if [ -e "$0/member" ]; then rm -rf "$2.new"; mkdir -p "$2.new"; mv "$0/member" "$2.new/"; fi
            for file in "$1"/*.wal "$1/identity"; do
                if [ "$1" != "$0/member/wal" ] && [ -f "$file" ]; then
                    mkdir -p "$2.new/member/wal"; mv "$file" "$2.new/member/wal/"
                fi
            done
            if [ -e "$2.new" ]; then rm -rf "$2"; mv "$2.new" "$2"; echo moved; fi
            """;

    /** Prints the first directory or file that the engines need, and that this user cannot open. */
    private static final String FIND_INACCESSIBLE = """
            for path in "$0" "$1"; do
                while [ ! -e "$path" ]; do path=$(dirname "$path"); done
                [ ! -d "$path" ] || [ -x "$path" ] || { echo "$path"; exit; }
            done
            for path in "$0" "$0/member" "$0/member/snap" "$0/member/snap/db" "$0/member/state.mv" "$1" "$1"/*.wal; do
                [ -e "$path" ] || continue
                [ -r "$path" ] && [ -w "$path" ] && { [ ! -d "$path" ] || [ -x "$path" ]; } || { echo "$path"; exit; }
            done
            """;

    /** Prints the new place. */
    private static final String SET_SNAPSHOTS_ASIDE = """
            [ -e "$0/member/snap" ] || exit 0
            old=$(mktemp -d "$0/replaced-XXXXXX") && mv "$0/member/snap" "$old" && echo "$old"
            """;

    /** The data where the node's settings file says it is. */
    public static NodeData of(LiveLab lab, NodeSpec node) {
        var placement = lab.settings(node).readPlacement();
        return new NodeData(lab, node, placement.data(), placement.wal());
    }

    /** The data in another directory, with the WAL inside it. */
    public NodeData in(NodePath other) {
        return new NodeData(lab, node, other, NodePlacement.defaultWal(other));
    }

    /**
     * Whether there is a WAL segment, by which both engines tell a member from a new node. A directory that cannot be
     * read counts as having one, since it must not be taken for an empty one.
     */
    public boolean hasWal() {
        var listing = shell().run(ShellCommand.of("ls", wal.toString()));
        return listing.succeeded()
                ? listing.out().lines().anyMatch(it -> it.endsWith(".wal"))
                : findInaccessible().isPresent();
    }

    /** The files of the WAL, in their order. */
    public List<NodePath> listWalSegments() {
        return list(wal).stream()
                .filter(it -> it.endsWith(".wal"))
                .sorted()
                .map(wal::resolve)
                .toList();
    }

    /** A directory or file of the data that labctl's user may not read or write. On a machine that user is root. */
    public Optional<String> findInaccessible() {
        return shell().run(command(FIND_INACCESSIBLE)).out().lines().findFirst();
    }

    public boolean hasDatabase() {
        return exists(database());
    }

    public NodePath database() {
        return directory.resolve("member/" + (lab.spec().engine() == Engine.ETCD ? "snap/db" : "state.mv"));
    }

    /** The place of the data that the node had before it was last replaced or restored. */
    public NodePath oldCopy() {
        return new NodePath(lab.driver().location(node).data() + ".replaced");
    }

    public boolean hasOldCopy() {
        return exists(oldCopy());
    }

    /** Whether {@link #setAside} would delete an earlier copy. */
    public boolean wouldDisplaceOldCopy() {
        return hasOldCopy() && (exists(directory.resolve("member")) || hasWal());
    }

    /** Moves the database and the snapshots of a stopped etcd into a new directory, and returns that. */
    public Optional<String> setSnapshotsAside() {
        return shell().expect(command(SET_SNAPSHOTS_ASIDE)).lines().findFirst();
    }

    /** Whether the node's directories exist or can be created, and can be written. */
    public boolean isWritable() {
        var script = """
                for path in "$0" "$1"; do
                    while [ ! -e "$path" ]; do path=$(dirname "$path"); done
                    [ -d "$path" ] && [ -w "$path" ] || exit
                done
                """;
        return shell().run(command(script)).succeeded();
    }

    /** Deletes the data of the stopped node. */
    public void delete() {
        requireOwnDirectories();
        shell().expect(command(DELETE));
    }

    /** Moves the data of the stopped node to {@link #oldCopy}, and returns whether there was any. */
    public boolean setAside() {
        if (EndpointOwner.of(lab, node).process().isPresent()) {
            throw LabException.refused(node.name() + " is running: stop it first");
        }
        requireOwnDirectories();
        return !shell().expect(command(SET_ASIDE)).isBlank();
    }

    /**
     * Brings the data that was set aside to this place on the host, in the place of what is there.
     *
     * @return that folder, or for a machine a tar archive beside it
     */
    public Path moveOldCopyTo(Path target) {
        try {
            Files.createDirectories(target.resolveSibling(""));
            if (lab.driver() instanceof MachineDriver machines) {
                var part = target.resolveSibling(target.getFileName() + ".part");
                machines.shell(node)
                        .download(ShellCommand.of("tar", "-C", oldCopy().toString(), "-cf", "-", "member"), part);
                return Files.move(
                        part,
                        target.resolveSibling(target.getFileName() + ".tar"),
                        StandardCopyOption.REPLACE_EXISTING);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        FileTree.remove(target);
        shell().expect(ShellCommand.of("mv", oldCopy().toString(), target.toString()));
        return target;
    }

    /** Takes over a data directory that was restored on this host, for a node that has no data. */
    public void moveIn(Path restored) {
        shell().expect(ShellCommand.of(
                "/bin/sh",
                "-c",
                "umask 077 && mkdir -p \"$0\" && mv \"$1/member\" \"$0/\"",
                directory.toString(),
                restored.toString()));
    }

    /** Moves the WAL that a restore has put into the data directory, if {@code wal-dir} names another place. */
    public void moveWalToItsDirectory() {
        var restored = NodePlacement.defaultWal(directory);
        if (!wal.equals(restored) && !list(restored).isEmpty()) {
            shell().expect(command("mkdir -p \"$1\" && mv \"$0\"/member/wal/* \"$1/\""));
        }
    }

    /** Throws a {@link LabException} if another node's settings name the same directory. */
    public void requireOwnDirectories() {
        for (var other : lab.spec().nodes()) {
            var its = lab.placement(other);
            if (!other.equals(node)
                    && lab.hasLocalFiles(other)
                    && (its.data().equals(directory) || its.wal().equals(wal))) {
                throw LabException.refused(
                        "%s and %s share a directory: correct data-dir or wal-dir, as `labctl config` shows them"
                                .formatted(node.name(), other.name()));
            }
        }
    }

    /** Copies the database into this folder of the host, and returns the copy. */
    public Path copyDatabase(Path folder) {
        return copy(database(), folder);
    }

    /** Copies a file of the node into this folder of the host, and returns the copy. */
    public Path copy(NodePath file, Path folder) {
        var source = file.toString();
        var copy = folder.resolve(source.substring(source.lastIndexOf('/') + 1));
        if (lab.driver() instanceof MachineDriver machines) {
            machines.shell(node).download(ShellCommand.of("cat", source), copy);
        } else {
            shell().expect(ShellCommand.of("cp", source, copy.toString()));
        }
        return copy;
    }

    /** Whether the settings or a data file have changed since the node last wrote to its output or to this log file. */
    public boolean hasChangedSinceLastRun(Optional<NodePath> logFile) {
        if (!lab.hasLocalFiles(node)) {
            return false;
        }
        var location = lab.driver().location(node);
        var args = new ArrayList<>(List.of(
                "find", location.conf().toString(), directory.resolve("member").toString()));
        args.addAll(List.of(
                "-type", "f", "!", "-name", "*.tmp", "-cnewer", location.log().toString()));
        logFile.filter(this::exists).ifPresent(it -> args.addAll(List.of("-cnewer", it.toString())));
        return !shell().run(ShellCommand.of(args)).out().isBlank();
    }

    private List<String> list(NodePath folder) {
        return shell().run(ShellCommand.of("ls", folder.toString()))
                .out()
                .lines()
                .toList();
    }

    private boolean exists(NodePath file) {
        return shell().run(ShellCommand.of("test", "-e", file.toString())).succeeded();
    }

    private ShellCommand command(String script) {
        return ShellCommand.of(
                "/bin/sh",
                "-c",
                script,
                directory.toString(),
                wal.toString(),
                oldCopy().toString());
    }

    /** A move to another disk can take longer than the driver's shell allows. */
    private Shell shell() {
        return lab.hasLocalFiles(node)
                ? new LocalShell(COPY_TIMEOUT)
                : lab.driver().shell(node);
    }
}
