package turtlelab.labctl.cli.auto;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.common.base.ShutdownHook;
import turtlelab.drivers.exec.FileTree;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.auto.AutoClusterDemo;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.cli.support.SessionMixin;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl auto demo}. */
@Command(
        name = "demo",
        header = "Run an automatic cluster of four hosts in one terminal.",
        description = {
            "Starts local hosts on ports 2379 and up, waits for the cluster, grows and shrinks it,"
                    + " shows the decision history, and stops every process it started."
                    + " Each command is printed so that you can repeat it. Nothing is left behind,"
                    + " except logs after a failure."
        },
        footer = {"%nExamples:", "  labctl auto demo", "  labctl auto demo --hosts 5 --stay"})
final class AutoDemoCommand implements Callable<Integer> {
    @Mixin
    private final SessionMixin run = new SessionMixin();

    @Option(
            names = "--hosts",
            paramLabel = "N",
            defaultValue = "4",
            description = "Hosts, 2 to 9 (default: ${DEFAULT-VALUE}).")
    private int hosts = 4;

    @Option(
            names = "--size",
            paramLabel = "N",
            defaultValue = "3",
            description = "Initial cluster size (default: ${DEFAULT-VALUE}).")
    private int size = 3;

    @Option(names = "--stay", description = "Leave the hosts running until Ctrl-C.")
    private boolean stay;

    @Override
    public Integer call() throws InterruptedException {
        if (hosts < 2 || hosts > 9 || size < 1 || size > hosts) {
            throw OptionValues.invalid("use --hosts 2 to 9, and --size 1 to the number of hosts");
        }
        var hostContext = run.session().context();
        try {
            var program = hostContext.programLocator().daemon(Engine.TURTLED);
            var address = run.session().host();
            AutoClusterDemo.preflight(
                    address, hosts, Path.of(System.getProperty("java.io.tmpdir")), hostContext.time());
            var folder = Files.createTempDirectory("labctl-auto-demo");
            try (var demo = new AutoClusterDemo(address, program, folder, hostContext.time(), run::print)) {
                try (var _ = new ShutdownHook(() -> stop(demo))) {
                    runDemo(demo);
                }
            }
            FileTree.remove(folder); // a failed demo keeps its logs, and has printed their path
        } catch (IOException e) {
            throw new LabException(LabException.Kind.UNAVAILABLE, "the demo: " + e.getMessage(), e);
        }
        return ExitCodes.OK;
    }

    private void runDemo(AutoClusterDemo demo) throws IOException, InterruptedException {
        demo.begin(hosts, size);
        if (hosts > size) {
            demo.resize(hosts, hosts);
            demo.resize(size, hosts);
        }
        run.print("$ labctl auto history");
        var history = demo.cluster().history(20);
        DecisionTable.of(history, run.session().terminal().width()).forEach(run::print);
        if (stay) {
            run.printErr("the hosts keep running until Ctrl-C");
            run.awaitInterrupt();
        }
    }

    private static void stop(AutoClusterDemo demo) {
        try {
            demo.close();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
