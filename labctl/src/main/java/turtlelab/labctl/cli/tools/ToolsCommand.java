package turtlelab.labctl.cli.tools;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import turtlelab.common.base.Json;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.cli.support.SessionMixin;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.render.ExitCodes;
import turtlelab.labctl.render.TerminalTable;
import turtlelab.labctl.tools.Platform;
import turtlelab.labctl.tools.Tool;
import turtlelab.labctl.tools.ToolCache;
import turtlelab.labctl.tools.ToolInstaller;
import turtlelab.labctl.tools.ToolVersion;

/** {@code labctl tools}. */
@Command(
        name = "tools",
        header = "List, install and remove releases of etcd and Kubernetes.",
        description = "Releases are kept in ~/.cache/turtlelab/tools,"
                + " and are used if a version is named or the PATH has no such program."
                + " Without a subcommand it lists them.",
        synopsisSubcommandLabel = "[COMMAND]",
        footer = {
            "%nExamples:",
            "  labctl tools",
            "  labctl tools install etcd@3.6 kubernetes",
            "  labctl up --engine etcd@3.6"
        })
public final class ToolsCommand implements Callable<Integer> {
    private static final String TOOL = "etcd@3.6, etcd@3.5.30, kubernetes or kubernetes@1.34.3.";

    @Mixin
    private final SessionMixin run = new SessionMixin();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    /** A release; its folder is empty unless it is installed. */
    record Row(String tool, String version, boolean installed, String folder) {}

    @Override
    public Integer call() {
        return list(json);
    }

    @Command(
            name = "list",
            header = "List the installed releases, and the default release of each minor version.",
            footer = {"%nExample:", "  labctl tools list --json"})
    int list(@Option(names = "--json", description = "Print JSON.") boolean asJson) {
        var installed = cache().list();
        var releases = new LinkedHashSet<>(installed);
        for (var tool : Tool.values()) {
            tool.releases().forEach(it -> releases.add(new ToolVersion(tool, it)));
        }
        var table = new TerminalTable("TOOL", "FOLDER");
        var rows = new ArrayList<Row>();
        for (var release : releases) {
            var folder = installed.contains(release) ? cache().folder(release).toString() : "";
            rows.add(new Row(release.tool().toString(), release.version(), !folder.isEmpty(), folder));
            table.row(release.toString(), folder.isEmpty() ? "not installed" : folder);
        }
        (asJson
                        ? List.of(Json.write(rows))
                        : table.lines(run.session().terminal().width()))
                .forEach(run::print);
        return ExitCodes.OK;
    }

    @Command(
            name = "install",
            header = "Download releases from their projects, and verify their checksums.",
            footer = {
                "%nExamples:",
                "  labctl tools install etcd@3.5 --yes",
                "  labctl tools install etcd@3.5.30 --from etcd-v3.5.30-linux-amd64.tar.gz"
            })
    int install(
            @Parameters(arity = "1..*", paramLabel = "TOOL", description = TOOL) List<String> names,
            @Option(
                            names = "--from",
                            paramLabel = "URL|PATH",
                            defaultValue = "",
                            description = "A mirror, etcd's archive, or a folder with the release's files.")
                    String from,
            @Option(names = "--for-machines", description = "Install the build for Vagrant's Linux machines.")
                    boolean forMachines,
            @Option(names = "--yes", description = "Do not ask first.") boolean yes)
            throws InterruptedException {
        boolean isLocal = !from.isEmpty() && !from.contains("://") && !from.startsWith("file:");
        var environment = new HashMap<>(run.session().environment());
        if (yes || isLocal || from.startsWith("file:")) {
            environment.put(ToolInstaller.CONSENT, "yes");
        }
        var platform = forMachines ? Platform.ofGuests() : Platform.ofHost();
        var cache = cache().forPlatform(platform);
        var installer = new ToolInstaller(environment, run.session().streams(), platform);
        for (var release :
                names.stream().map(it -> ToolVersion.parse(it).toRelease()).toList()) {
            if (!cache.list().contains(release)
                    && !installer.install(
                            release,
                            isLocal ? run.session().folder().resolve(from).toString() : from)) {
                throw LabException.refused("%s was not downloaded: answer y, or pass --yes".formatted(release));
            }
            run.print(cache.folder(release).toString());
        }
        return ExitCodes.OK;
    }

    @Command(
            name = "remove",
            header = "Delete installed releases.",
            footer = {"%nExample:", "  labctl tools remove etcd@3.4"})
    int remove(@Parameters(arity = "1..*", paramLabel = "TOOL", description = TOOL) List<String> names)
            throws IOException {
        for (var wanted : names.stream().map(ToolVersion::parse).toList()) {
            var removed = new LinkedHashSet<ToolVersion>();
            for (var cache : List.of(cache(), cache().forPlatform(Platform.ofGuests()))) {
                for (var release : cache.find(wanted)) {
                    warnOfLabs(release, cache);
                    cache.remove(release);
                    removed.add(release);
                }
            }
            removed.forEach(it -> run.print("Removed " + it + "."));
            if (removed.isEmpty()) {
                run.print(wanted + " is not installed.");
            }
        }
        return ExitCodes.OK;
    }

    private void warnOfLabs(ToolVersion release, ToolCache cache) {
        for (var entry : run.session().registry().labs()) {
            var lab = entry.descriptor();
            if (entry.user().equals(System.getProperty("user.name")) && runsFrom(lab.folder(), cache.folder(release))) {
                run.session()
                        .streams()
                        .err()
                        .printf(
                                "warning: the lab in %s runs %s: `labctl tools install %s` before its next start%n",
                                lab.home(), release, release);
            }
        }
    }

    private boolean runsFrom(LabFolder folder, Path programs) {
        try {
            var spec = folder.recorded();
            if (spec.isEmpty()) {
                return false;
            }
            var driver = run.session().drivers().open(spec.get().driver(), folder.path());
            var lab = new LiveLab(spec.get(), folder, driver, run.session().context());
            return lab.engine().programs().stream().anyMatch(it -> it.path().startsWith(programs));
        } catch (LabException _) {
            return false; // that lab cannot start anyway
        }
    }

    private ToolCache cache() {
        return ToolCache.of(run.session().environment());
    }
}
