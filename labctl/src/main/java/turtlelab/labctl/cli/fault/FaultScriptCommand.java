package turtlelab.labctl.cli.fault;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import turtlelab.common.base.Deadline;
import turtlelab.drivers.exec.CtrlCHandler;
import turtlelab.labctl.cli.support.LabOptions;
import turtlelab.labctl.fault.event.FaultAnnouncer;
import turtlelab.labctl.fault.event.LabPoller;
import turtlelab.labctl.fault.schedule.ScriptRunner;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl fault script}. */
@Command(
        name = "script",
        header = "Run a fault script; its faults are healed at the end or on Ctrl-C.",
        description = "A script has lines such as `at 10s: partition leader | rest, for 15s` and `at 30s: heal`."
                + " `labctl fault list --scripts` shows those that come with labctl.",
        footer = {
            "%nExamples:",
            "  labctl fault script split-brain",
            "  labctl fault script random --seed 7 --for 5m",
            "  labctl fault script far-apart --show > mine.yaml"
        })
final class FaultScriptCommand implements Callable<Integer> {

    @Mixin
    private final LabOptions options = new LabOptions();

    @Mixin
    private final ScriptOptions scripting = new ScriptOptions();

    @Parameters(paramLabel = "SCRIPT", description = "A file, or the name of a built-in script.")
    private String name = "";

    @Option(names = "--show", description = "Print the script without running it.")
    private boolean show;

    @Override
    public Integer call() throws InterruptedException {
        var streams = options.session().streams();
        if (show) {
            streams.out().print(scripting.text(name, options));
            return ExitCodes.OK;
        }
        var script = scripting.script(name, options);
        var lab = options.existing();
        streams.out().println(script.about().isEmpty() ? script.name() : script.about());
        try (var _ = CtrlCHandler.interruptsThisThread(() -> streams.err().println("labctl: interrupted; healing"));
                var _ = new LabPoller(() -> lab, new FaultAnnouncer(lab.time(), streams.out()::println))) {
            new ScriptRunner(lab, () -> {})
                    .run(
                            script,
                            scripting.force(),
                            Deadline.in(scripting.length(name).orElse(ScriptRunner.UNLIMITED), lab.time()));
        }
        return ExitCodes.OK;
    }
}
