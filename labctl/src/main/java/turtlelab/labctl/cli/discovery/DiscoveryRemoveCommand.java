package turtlelab.labctl.cli.discovery;

import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import turtlelab.labctl.cli.support.SessionMixin;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl discovery rm}. */
@Command(
        name = "rm",
        header = "Remove registrations from a token.",
        description = "Membership is not touched: this only corrects what later joiners will read. Safe to repeat.",
        footer = {"%nExample:", "  labctl discovery rm http://127.0.0.1:8087/0123... 8e9e05c52164"})
final class DiscoveryRemoveCommand implements Callable<Integer> {

    @Mixin
    private final SessionMixin run = new SessionMixin();

    @Mixin
    private final TokenUrlArgument token = new TokenUrlArgument();

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "ID",
            description = "Member IDs, as `labctl discovery show` prints them.")
    private List<String> ids = List.of();

    @Override
    public Integer call() {
        for (var id : ids) {
            boolean wasThere = token.execute(registry -> registry.delete(id));
            run.printErr(id + ": " + (wasThere ? "removed" : "not registered"));
        }
        return ExitCodes.OK;
    }
}
