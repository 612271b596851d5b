package turtlelab.labctl.cli.tools;

import java.io.IOException;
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
import turtlelab.labctl.render.ExitCodes;
import turtlelab.labctl.render.TerminalTable;
import turtlelab.labctl.tools.Tool;
import turtlelab.labctl.tools.ToolCache;
import turtlelab.labctl.tools.ToolInstaller;
import turtlelab.labctl.tools.ToolVersion;

/** {@code labctl tools}. */
@Command(
        name = "tools",
        header = "List, install and remove releases of etcd and Kubernetes.",
        description = "They are kept in ~/.cache/turtlelab/tools, and are used if a version is named"
                + " or the PATH has no such program. Without a subcommand it lists them.",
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
            header = "List the installed releases, and those that a minor version stands for.",
            footer = {"%nExample:", "  labctl tools list --json"})
    int list(@Option(names = "--json", description = "Print JSON.") boolean asJson) {
        var installed = cache().list();
        var releases = new LinkedHashSet<>(installed);
        for (var tool : Tool.values()) {
            tool.releases().stream().sorted().forEach(it -> releases.add(new ToolVersion(tool, it)));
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
            @Option(names = "--yes", description = "Do not ask first.") boolean yes)
            throws InterruptedException {
        boolean isLocal = !from.isEmpty() && !from.contains("://");
        var environment = new HashMap<>(run.session().environment());
        if (yes || isLocal) {
            environment.put(ToolInstaller.CONSENT, "yes");
        }
        var installer = new ToolInstaller(environment, run.session().streams());
        for (var release :
                names.stream().map(it -> ToolVersion.parse(it).toRelease()).toList()) {
            if (!cache().list().contains(release)
                    && !installer.install(
                            release,
                            isLocal ? run.session().folder().resolve(from).toString() : from)) {
                throw LabException.refused("%s was not downloaded: answer y, or pass --yes".formatted(release));
            }
            run.print(cache().folder(release).toString());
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
            var found = cache().find(wanted);
            if (found.isEmpty()) {
                run.print(wanted + " is not installed.");
            }
            for (var release : found) {
                cache().remove(release);
                run.print("Removed " + release + ".");
            }
        }
        return ExitCodes.OK;
    }

    private ToolCache cache() {
        return ToolCache.of(run.session().environment());
    }
}
