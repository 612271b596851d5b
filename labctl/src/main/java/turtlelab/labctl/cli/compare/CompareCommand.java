package turtlelab.labctl.cli.compare;

import picocli.CommandLine.Command;

/** {@code labctl compare}. */
@Command(
        name = "compare",
        header = "Run an operation in two ways, and chart the effect on clients.",
        description = "Creates labs in a temporary folder on unused loopback addresses,"
                + " writes to them ten times a second during the operation, and removes everything."
                + " Your lab is not touched.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {CompareAddCommand.class, CompareStartCommand.class},
        footer = {
            "%nExamples:",
            "  labctl compare add                  the outage from one node to two",
            "  labctl compare start --stagger 3s   all at once, or one after the other"
        })
public final class CompareCommand {}
