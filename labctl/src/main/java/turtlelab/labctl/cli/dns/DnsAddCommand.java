package turtlelab.labctl.cli.dns;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import turtlelab.labctl.cli.support.SessionMixin;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl dns add}. */
@Command(
        name = "add",
        header = "Publish a node's address and its peer and client SRV records.",
        description = "Safe to repeat. Publish all nodes of a new cluster before starting any.",
        footer = {
            "%nExamples:",
            "  labctl dns add turtle1 127.0.0.2 --domain lab.test",
            "  labctl dns add turtle1 127.0.0.2 --ssl --service-name blue"
        })
final class DnsAddCommand implements Callable<Integer> {

    @Mixin
    private final SessionMixin run = new SessionMixin();

    @Mixin
    private final DnsOptions options = new DnsOptions();

    @Mixin
    private final DnsNodeOptions node = new DnsNodeOptions();

    @Parameters(index = "1", paramLabel = "ADDRESS", description = "The node's IP address.")
    private String address = "";

    @Override
    public Integer call() {
        var records = node.records(options, address);
        options.provider(run).add(records);
        records.forEach(it -> run.printErr("added " + it.toString().replaceAll("\\s+", " ")));
        return ExitCodes.OK;
    }
}
