package turtlelab.labctl.cli.discovery;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.common.base.Json;
import turtlelab.common.discovery.DiscoveryListing;
import turtlelab.labctl.cli.support.SessionMixin;
import turtlelab.labctl.render.ExitCodes;
import turtlelab.labctl.render.TerminalTable;

/** {@code labctl discovery show}. */
@Command(
        name = "show",
        header = "Show the members of a token, in order of registration.",
        description = "The first members form the cluster; later ones are refused.",
        footer = {"%nExample:", "  labctl discovery show http://127.0.0.1:8087/0123..."})
final class DiscoveryShowCommand implements Callable<Integer> {

    @Mixin
    private final SessionMixin run = new SessionMixin();

    @Mixin
    private final TokenUrlArgument token = new TokenUrlArgument();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        var size = token.execute(registry -> registry.size()).orElse("?");
        var listing = token.execute(registry -> registry.list());
        if (json) {
            run.print(json(size, listing));
            return ExitCodes.OK;
        }
        var table = new TerminalTable("ID", "MEMBER", "INDEX");
        for (var entry : listing.entries()) {
            table.row(entry.id(), entry.value(), String.valueOf(entry.createdIndex()));
        }
        table.lines(run.session().terminal().width()).forEach(run::print);
        run.print("%d of %s members have registered".formatted(listing.entries().size(), size));
        return ExitCodes.OK;
    }

    private static String json(String size, DiscoveryListing listing) {
        var json = JsonNodeFactory.instance.objectNode();
        if (size.matches("[0-9]{1,9}")) {
            json.put("size", Integer.parseInt(size));
        } else {
            json.put("size", size); // the token's size is invalid or missing
        }
        var entries = json.putArray("entries");
        for (var entry : listing.entries()) {
            entries.addObject()
                    .put("id", entry.id())
                    .put("value", entry.value())
                    .put("createdIndex", entry.createdIndex());
        }
        return Json.pretty(json);
    }
}
