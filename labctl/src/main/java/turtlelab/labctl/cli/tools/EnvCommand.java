package turtlelab.labctl.cli.tools;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.common.base.Json;
import turtlelab.common.host.UserShell;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.fault.ClientEndpoints;
import turtlelab.labctl.lab.EtcdBinary;
import turtlelab.labctl.lab.LabEngine;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.provider.ClientVariables;
import turtlelab.labctl.render.ExitCodes;
import turtlelab.labctl.tools.Tool;
import turtlelab.labctl.tools.ToolVersion;

/** {@code labctl env}. */
@Command(
        name = "env",
        header = "Print the variables that point etcdctl at the lab.",
        description = "For a shell: eval \"$(labctl env)\". For PowerShell: labctl env | Invoke-Expression."
                + " It exports the endpoints, in a TLS lab root's certificate,"
                + " and a PATH that begins with the etcdctl of the lab's etcd."
                + " For turtled that is etcd 3.5's, if it is installed.",
        footer = {"%nExamples:", "  labctl env", "  labctl env --client app --json"})
public final class EnvCommand implements Callable<Integer> {
    private static final List<String> TLS_VARIABLES = List.of("ETCDCTL_CACERT", "ETCDCTL_CERT", "ETCDCTL_KEY");

    @Mixin
    private final LabOptions options = new LabOptions();

    @Option(
            names = "--client",
            paramLabel = "NAME",
            description = "Give a client of this name its own endpoints,"
                    + " on which `labctl fault add` can inject network faults.")
    private String client = "";

    @Option(
            names = "--shell",
            paramLabel = "SHELL",
            description = "The syntax: sh, powershell or cmd (default: that of the calling shell).")
    private UserShell shell = UserShell.current();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() throws InterruptedException {
        var lab = options.existing();
        new ClusterProbe(lab).requireOwnEndpoints();
        var environment = options.session().environment();
        var variables = ClientVariables.of(lab);
        variables.keySet().removeIf(it -> !it.startsWith("ETCDCTL_"));
        if (!client.isEmpty()) {
            variables.put(ClientVariables.ENDPOINTS, new ClientEndpoints(lab).open(client));
        }
        findEtcdctl(lab)
                .flatMap(it -> ClientVariables.pathWith(it, environment))
                .ifPresent(it -> variables.put("PATH", it));
        var out = options.session().streams().out();
        if (json) {
            out.println(Json.write(variables));
            return ExitCodes.OK;
        }
        variables.forEach((name, value) -> out.println(shell.export(name, value)));
        // Those of an earlier lab would turn TLS on.
        TLS_VARIABLES.stream()
                .filter(it -> environment.containsKey(it) && !variables.containsKey(it))
                .forEach(it -> out.println(shell.unset(it)));
        return ExitCodes.OK;
    }

    private static Optional<Path> findEtcdctl(LiveLab lab) {
        var etcd = lab.engine().etcd(lab.spec().nodes().getFirst());
        var version = new ToolVersion(
                Tool.ETCD, etcd.map(it -> it.version().majorMinor()).orElse(Tool.ETCD.defaultMinor()));
        return etcd.filter(_ -> LabEngine.platformOf(lab.spec()).isHost())
                .map(EtcdBinary::path)
                .or(() -> lab.programs().find(version))
                .map(it -> it.resolveSibling("etcdctl"))
                .filter(Files::isExecutable);
    }
}
