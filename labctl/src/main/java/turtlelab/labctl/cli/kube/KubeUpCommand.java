package turtlelab.labctl.cli.kube;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import turtlelab.common.base.Json;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.cli.support.TimeoutOption;
import turtlelab.labctl.cli.support.ToolOffer;
import turtlelab.labctl.lab.kube.KubeControlPlane;
import turtlelab.labctl.lab.kube.KubeEncryption;
import turtlelab.labctl.lab.kube.KubeFlags;
import turtlelab.labctl.render.ExitCodes;
import turtlelab.labctl.tools.Tool;
import turtlelab.labctl.tools.ToolVersion;

/** {@code labctl kube up}. */
@Command(
        name = "up",
        header = "Start a kube-apiserver on the lab, and wait until it is ready.",
        description = "Uses the kube-apiserver on the PATH or from `labctl tools`,"
                + " and offers to download it if there is none. The server listens on loopback,"
                + " with generated credentials. Safe to repeat.",
        footer = {
            "%nExamples:",
            "  labctl kube up",
            "  labctl kube up --controllers",
            "  labctl kube up -- --etcd-compaction-interval=10s"
        })
final class KubeUpCommand implements Callable<Integer> {
    @Mixin
    private final LabOptions options = new LabOptions();

    @Mixin
    private final TimeoutOption timeout = new TimeoutOption();

    @Option(names = "--controllers", description = "Also start kube-controller-manager.")
    private boolean controllers;

    @Option(
            names = "--encrypt",
            description = "From now on, encrypt the Secrets that this lab's kube-apiserver writes."
                    + " A running one is restarted, with the flags of this command.")
    private boolean encrypt;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "The API server's port (default: the one used before, or 6443).")
    private Optional<Integer> port = Optional.empty();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Parameters(arity = "0..*", paramLabel = "FLAG", description = "After --: more flags of kube-apiserver.")
    private List<String> flags = List.of();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (port.filter(it -> it < 1 || it > 65_535).isPresent()) {
            throw OptionValues.invalid("--port: use 1 to 65535");
        }
        var lab = options.existing();
        var kube = new KubeControlPlane(lab);
        var _ = new ToolOffer(options.session())
                .offer(new ToolVersion(Tool.KUBERNETES, "")); // else the start says what is missing
        try (var progress = options.session().progress("`labctl kube up` continues, `labctl kube down` removes it.")) {
            if (encrypt) {
                kube.enableEncryption();
            }
            kube.start(
                    new KubeControlPlane.Options(
                            port,
                            controllers,
                            KubeFlags.resolvePaths(flags, options.session().folder()),
                            timeout.limit(lab)),
                    progress);
        }
        var out = options.session().streams().out();
        if (json) {
            out.println(Json.write(Map.of("server", kube.url(), "environment", kube.environment())));
        } else if (encrypt) {
            out.println("kube-apiserver runs with --encryption-provider-config, which names this file:");
            out.print(KubeEncryption.describe().indent(2));
            out.println("A Secret that exists is encrypted when it is next written.");
        } else {
            out.printf(
                    "Kubernetes is ready at %s.%nTry next:%n  eval \"$(labctl kube env)\"%n "
                            + " kubectl get namespaces%n",
                    kube.url());
        }
        return ExitCodes.OK;
    }
}
