package turtlelab.labctl.cli.auto;

import picocli.CommandLine.Command;

/** {@code labctl auto}. */
@Command(
        name = "auto",
        header = "Inspect and control the size and members of an automatic cluster.",
        description = {
            "Hosts started with turtled's --seeds volunteer."
                    + " The leader adds them until the cluster has the desired size, and removes dead,"
                    + " leaving or surplus members. The quorum guard checks each step first."
        },
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            AutoStatusCommand.class,
            AutoSizeCommand.class,
            AutoVolunteerCommand.class,
            AutoRevokeCommand.class,
            AutoPauseCommand.class,
            AutoResumeCommand.class,
            AutoHistoryCommand.class,
            AutoExplainCommand.class,
            AutoDemoCommand.class,
        },
        footer = {
            "%nExamples:",
            "  labctl auto demo --hosts 4",
            "  labctl auto status --endpoints http://127.0.0.1:2379",
            "  labctl auto size 5 ; labctl auto explain"
        })
public final class AutoCommand {}
