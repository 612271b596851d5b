package turtlelab.labctl.tools;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import turtlelab.common.base.StdStreams;
import turtlelab.common.host.ProgramSearch;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.ShellCommand;

/**
 * An installer of releases, by the scripts that also download the JDK. They ask, and show progress.
 */
public record ToolInstaller(Map<String, String> environment, StdStreams streams, Platform platform) {
    public static final String CONSENT = "TURTLE_TOOLS_DOWNLOAD";

    private static final String MIRROR = "TURTLE_TOOLS_MIRROR";
    private static final List<String> SCRIPTS = List.of("download-tool", "download", "lock");
    private static final int NO_CONSENT = 3;

    /**
     * Installs an exact release; returns false without the user's consent.
     *
     * @param from the URL of a mirror, or the absolute path of a folder or of etcd's archive; empty
     *     for the default
     * @throws LabException if it fails, which leaves nothing installed
     */
    public boolean install(ToolVersion release, String from) throws InterruptedException {
        var files = release.tool().files(release.version(), platform);
        var source = from.isEmpty() ? environment.getOrDefault(MIRROR, "") : from;
        var args = new ArrayList<>(List.of(
                ToolCache.of(environment).forPlatform(platform).folder(release).toString(),
                release.tool().program()));
        if (!platform.isHost()) {
            args.addFirst("--foreign");
        }
        for (var file : files) {
            args.addAll(locate(release.tool(), file, source));
        }
        int exit = run(args);
        if (exit != 0 && exit != NO_CONSENT) {
            throw LabException.unavailable(release + " was not installed");
        }
        return exit == 0;
    }

    /**
     * A file and its checksums. Local ones are in one folder; a checksum that is not, is fetched.
     */
    private static List<String> locate(Tool tool, Tool.ReleaseFile file, String source) {
        if (source.isEmpty() || source.matches("https?://.+")) {
            var base = (source.isEmpty() ? tool.releaseUrl() : source).replaceFirst("/+$", "") + "/";
            return List.of(base + file.path(), base + file.checksums());
        }
        var local = source.startsWith("file:") ? pathOf(source) : Path.of(source);
        if (!Files.isDirectory(local) && (tool != Tool.ETCD || !Files.exists(local))) {
            throw LabException.invalid("%s is neither a URL, a folder nor etcd's archive".formatted(source));
        }
        if (Files.exists(local.resolve(file.path()))) { // a copy of the mirror
            local = local.resolve(file.path());
        }
        var found =
                (Files.isDirectory(local) ? local.resolve(Path.of(file.path()).getFileName()) : local).toAbsolutePath();
        if (!Files.exists(found)) {
            throw LabException.invalid("%s has no %s: copy that file of the release there, or name another folder"
                    .formatted(source, found.getFileName()));
        }
        var checksums = found.resolveSibling(Path.of(file.checksums()).getFileName());
        return List.of(
                found.toString(),
                Files.exists(checksums) ? checksums.toString() : tool.releaseUrl() + "/" + file.checksums());
    }

    private int run(List<String> args) throws InterruptedException {
        try {
            var folder = Files.createTempDirectory("labctl-download");
            try {
                for (var name : SCRIPTS) {
                    try (var script = ToolInstaller.class.getResourceAsStream(name)) {
                        Files.copy(Objects.requireNonNull(script, name), folder.resolve(name));
                    }
                }
                var command = new ArrayList<>(List.of(
                        findSh(), forSh(folder.resolve(SCRIPTS.getFirst()).toString())));
                args.forEach(it -> command.add(forSh(it)));
                return new LocalShell(Duration.ZERO)
                        .attach(ShellCommand.of(command).with(environment), streams);
            } finally {
                FileTree.remove(folder);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String findSh() {
        try {
            return ProgramSearch.of(environment).requireSh().toString();
        } catch (FileNotFoundException e) {
            throw LabException.invalid("labctl downloads with a script, and " + e.getMessage());
        }
    }

    /** The sh of Git for Windows has the drive C at /c, and its tar would take "C:" for a host. */
    private static String forSh(String argument) {
        return argument.matches("[A-Za-z]:\\\\.*")
                ? "/" + Character.toLowerCase(argument.charAt(0))
                        + argument.substring(2).replace('\\', '/')
                : argument;
    }

    private static Path pathOf(String url) {
        try {
            return Path.of(URI.create(url.replace(" ", "%20").replaceFirst("^file://localhost/", "file:///")));
        } catch (IllegalArgumentException _) {
            throw LabException.invalid(
                    "%s names no file of this machine: write file:///PATH, or only the path".formatted(url));
        }
    }
}
