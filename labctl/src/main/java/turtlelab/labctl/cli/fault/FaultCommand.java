package turtlelab.labctl.cli.fault;

import picocli.CommandLine.Command;

/** {@code labctl fault}. */
@Command(
        name = "fault",
        header = "Inject and heal network, process, disk, clock and DNS faults.",
        description = "Faults accumulate, expire when their duration is over, and are removed by `labctl down`.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {FaultAddCommand.class, FaultListCommand.class, FaultHealCommand.class, FaultScriptCommand.class},
        footer = {
            "%nExamples:",
            "  labctl fault add isolate leader --for 30s",
            "  labctl fault list --kinds",
            "  labctl fault heal --all"
        })
public final class FaultCommand {}
