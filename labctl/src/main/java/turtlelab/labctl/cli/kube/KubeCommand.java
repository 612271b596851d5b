package turtlelab.labctl.cli.kube;

import picocli.CommandLine.Command;

/** {@code labctl kube}. */
@Command(
        name = "kube",
        header = "Run a real kube-apiserver on the lab.",
        description = "It needs no root and no containers. There is no kubelet, so pods stay pending.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {KubeUpCommand.class, KubeEnvCommand.class, KubeDownCommand.class},
        footer = {"%nExamples:", "  labctl kube up", "  labctl kube env"})
public final class KubeCommand {}
