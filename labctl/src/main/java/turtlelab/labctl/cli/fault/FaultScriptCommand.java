package turtlelab.labctl.cli.fault;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import turtlelab.drivers.exec.CtrlC;
import turtlelab.join.base.Deadline;
import turtlelab.labctl.cli.open.ExitCodes;
import turtlelab.labctl.cli.open.LabOptions;
import turtlelab.labctl.script.Crier;
import turtlelab.labctl.script.Player;

/** {@code labctl fault script}. */
@Command(
        name = "script",
        header = "Run a fault script; its faults are healed at the end or on Ctrl-C.",
        description =
                "A script has lines such as `at 10s: partition leader | rest, for 15s` and `at 30s:"
                    + " heal`. `labctl fault list --scripts` shows those that come with labctl.",
        footer = {
            "%nExamples:",
            "  labctl fault script split-brain",
            "  labctl fault script random --seed 7 --for 5m",
            "  labctl fault script far-apart --show > mine.yaml"
        })
final class FaultScriptCommand implements Callable<Integer> {

    @Mixin private final LabOptions options = new LabOptions();
    @Mixin private final ScriptOptions how = new ScriptOptions();

    @Parameters(
            paramLabel = "SCRIPT",
            description = "A file, or the name of a built-in script.")
    private String name = "";

    @Option(names = "--show", description = "Print the script without running it.")
    private boolean show;

    @Override
    public Integer call() throws InterruptedException {
        var streams = options.session().streams();
        if (show) {
            streams.out().print(how.text(name, options));
            return ExitCodes.OK;
        }
        var script = how.script(name, options);
        var lab = options.raised();
        streams.out().println(script.about().isEmpty() ? script.name() : script.about());
        try (var _ =
                        CtrlC.interruptsThisThread(
                                () -> streams.err().println("labctl: interrupted; healing"));
                var _ = new Crier(lab, streams.out()::println)) {
            new Player(lab, () -> {})
                    .play(
                            script,
                            how.force(),
                            Deadline.in(how.length(name).orElse(Player.WHOLE), lab.time()));
        }
        return ExitCodes.OK;
    }
}
