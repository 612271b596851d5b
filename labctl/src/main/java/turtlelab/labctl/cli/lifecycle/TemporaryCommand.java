package turtlelab.labctl.cli.lifecycle;

import java.io.OutputStream;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import turtlelab.common.base.Json;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.NodeCountOption;
import turtlelab.labctl.cli.support.TimeoutOption;
import turtlelab.labctl.fault.ClientEndpoints;
import turtlelab.labctl.lab.temporary.TemporaryLab;
import turtlelab.labctl.provider.ClientVariables;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl temporary}. */
@Command(
        name = "temporary",
        header = "Run a lab on free addresses until standard input is closed.",
        description = "This command is for test fixtures in any language. Once the cluster is healthy,"
                + " it prints lines of NAME=VALUE and an empty line."
                + " `--lab $LAB_DIR` points other commands at the lab."
                + " The lab is removed when this command ends, even if it is killed.",
        footer = {"%nExamples:", "  labctl temporary", "  labctl temporary 5 --tls --json"})
public final class TemporaryCommand implements Callable<Integer> {

    @Mixin
    private final LabOptions options = new LabOptions();

    @Mixin
    private final TemporaryLabOptions temporary = new TemporaryLabOptions();

    @Mixin
    private final NodeCountOption count = new NodeCountOption();

    @Mixin
    private final TimeoutOption timeout = new TimeoutOption();

    @Parameters(arity = "0..1", paramLabel = "N", description = "The same as --nodes N.")
    private String nodes = "";

    @Option(
            names = "--client",
            paramLabel = "NAME",
            description = "Also print LAB_CLIENT_NAME, separate endpoints for this client,"
                    + " so that a fault can affect it alone. May be repeated.")
    private List<String> clients = List.of();

    @Option(names = "--json", description = "Print the variables as one line of JSON.")
    private boolean json;

    /** For the JUnit extension. */
    @Option(names = "--requests", hidden = true)
    private boolean takesRequests;

    @Override
    public Integer call() throws InterruptedException {
        var template = temporary.template(options, count.or(nodes));
        var streams = options.session().streams();
        try (var progress = options.session().terminal().progress(streams);
                var _ = TemporaryLab.closedAtCtrlC(progress);
                var lab = TemporaryLab.open(template)) {
            new LabProvider(lab.live(), progress, timeout.limit(lab.live())).create(temporary.relay());
            var variables = ClientVariables.of(lab.live());
            for (var client : clients) {
                variables.put(
                        "LAB_CLIENT_" + client.toUpperCase(Locale.ROOT).replace('-', '_'),
                        new ClientEndpoints(lab.live()).open(client));
            }
            if (json) {
                streams.out().println(Json.write(variables));
            } else {
                variables.forEach((name, value) -> streams.out().println(name + "=" + value));
                streams.out().println();
            }
            streams.out().flush();
            awaitEnd(() -> {
                if (takesRequests) {
                    new ExtensionRequests(lab.live(), streams.out()).serve(streams.in());
                }
                return streams.in().transferTo(OutputStream.nullOutputStream());
            });
        }
        return ExitCodes.OK;
    }

    /** Reads on another thread, since Ctrl-C cannot interrupt a read. */
    private static void awaitEnd(Callable<Long> reader) throws InterruptedException {
        Thread.ofPlatform()
                .daemon()
                .name("stdin")
                .start(new FutureTask<>(reader))
                .join();
    }
}
