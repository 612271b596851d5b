package turtlelab.labctl.cli.auto;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import turtlelab.common.base.Json;
import turtlelab.common.membership.auto.IdealSize;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.cli.support.SessionMixin;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl auto size}. */
@Command(
        name = "size",
        header = "Show or set the desired number of members.",
        description = "The same as `etcdctl put /_mgmt/idealClusterSize N`,"
                + " but an invalid value is rejected instead of ignored.",
        footer = {"%nExamples:", "  labctl auto size", "  labctl auto size 5"})
final class AutoSizeCommand implements Callable<Integer> {
    @Mixin
    private final SessionMixin run = new SessionMixin();

    @Mixin
    private final LabOptions lab = new LabOptions();

    @Mixin
    private final AutoOptions options = new AutoOptions();

    @Parameters(arity = "0..1", paramLabel = "N", description = "Desired number of members, 1 to 65535.")
    private Optional<String> wanted = Optional.empty();

    @Override
    public Integer call() throws InterruptedException {
        var cluster = options.cluster(lab, wanted.isPresent());
        if (wanted.isPresent()) {
            var refusal = IdealSize.validationError(wanted.get());
            if (refusal.isPresent()) {
                throw OptionValues.invalid(refusal.get());
            }
            cluster.size(Integer.parseInt(wanted.get().strip()));
        }
        var snapshot = cluster.snapshot();
        snapshot.warning().ifPresent(run::printErr);
        var size = snapshot.state().size();
        run.print(options.json() ? Json.write(Map.of("wanted", size.wanted())) : "" + size.wanted());
        if (wanted.isPresent() && !options.json()) {
            run.printErr("the desired size is set; `labctl auto status` shows the progress");
        }
        size.error().ifPresent(it -> run.printErr("ignored: " + it));
        size.hint().ifPresent(it -> run.printErr("hint: " + it));
        return ExitCodes.OK;
    }
}
