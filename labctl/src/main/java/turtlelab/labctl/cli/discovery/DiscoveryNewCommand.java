package turtlelab.labctl.cli.discovery;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.common.base.IoErrors;
import turtlelab.common.http.SimpleHttp;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.cli.support.SessionMixin;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl discovery new}. */
@Command(
        name = "new",
        header = "Ask a discovery service for a new token and print its URL.",
        description = "Works with labctl's own service, a turtled (which also serves /new),"
                + " or any other service that implements etcd's discovery protocol.",
        footer = {
            "%nExamples:",
            "  labctl discovery new --size 5",
            "  labctl discovery new --server http://127.0.0.2:2379"
        })
final class DiscoveryNewCommand implements Callable<Integer> {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @Mixin
    private final SessionMixin run = new SessionMixin();

    @Option(
            names = "--server",
            paramLabel = "URL",
            defaultValue = "http://" + DiscoveryServeCommand.DEFAULT_ADDRESS,
            description = "The service (default: ${DEFAULT-VALUE}).")
    private String server = "";

    @Option(
            names = "--size",
            paramLabel = "N",
            defaultValue = "3",
            description = "Size of the new cluster (default: ${DEFAULT-VALUE}).")
    private int size;

    @Override
    public Integer call() {
        var url = OptionValues.url(server).replaceAll("/+$", "") + "/new?size=" + size;
        try {
            var reply = SimpleHttp.send(SimpleHttp.Request.get(url), TIMEOUT);
            if (reply.status() != 200) {
                throw new LabException(
                        reply.status() < 500 ? LabException.Kind.CONFIGURATION : LabException.Kind.UNAVAILABLE,
                        "%s returned %d: %s"
                                .formatted(server, reply.status(), reply.body().strip()));
            }
            run.print(reply.body().strip());
            return ExitCodes.OK;
        } catch (IOException e) {
            throw new LabException(
                    LabException.Kind.UNAVAILABLE,
                    "no discovery service at %s (%s): start one with `labctl discovery serve`"
                            .formatted(server, IoErrors.describe(e)),
                    e);
        }
    }
}
