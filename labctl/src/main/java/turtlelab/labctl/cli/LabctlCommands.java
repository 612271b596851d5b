package turtlelab.labctl.cli;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import turtlelab.labctl.cli.auto.AutoCommand;
import turtlelab.labctl.cli.certs.CertsCommand;
import turtlelab.labctl.cli.compare.CompareCommand;
import turtlelab.labctl.cli.discovery.DiscoveryCommand;
import turtlelab.labctl.cli.dns.DnsClusterCommand;
import turtlelab.labctl.cli.dns.DnsCommand;
import turtlelab.labctl.cli.fault.CheckCommand;
import turtlelab.labctl.cli.fault.FaultCommand;
import turtlelab.labctl.cli.fault.KillCommand;
import turtlelab.labctl.cli.fault.PauseCommand;
import turtlelab.labctl.cli.fault.ResumeCommand;
import turtlelab.labctl.cli.incident.IncidentCommand;
import turtlelab.labctl.cli.install.CompletionCommand;
import turtlelab.labctl.cli.install.InstallCommand;
import turtlelab.labctl.cli.install.UninstallCommand;
import turtlelab.labctl.cli.kube.KubeCommand;
import turtlelab.labctl.cli.lesson.LessonCommand;
import turtlelab.labctl.cli.lifecycle.AddCommand;
import turtlelab.labctl.cli.lifecycle.ConfigCommand;
import turtlelab.labctl.cli.lifecycle.DoctorCommand;
import turtlelab.labctl.cli.lifecycle.DownCommand;
import turtlelab.labctl.cli.lifecycle.ExecCommand;
import turtlelab.labctl.cli.lifecycle.InitCommand;
import turtlelab.labctl.cli.lifecycle.LabsCommand;
import turtlelab.labctl.cli.lifecycle.LogsCommand;
import turtlelab.labctl.cli.lifecycle.RemoveCommand;
import turtlelab.labctl.cli.lifecycle.ReplaceCommand;
import turtlelab.labctl.cli.lifecycle.RestartCommand;
import turtlelab.labctl.cli.lifecycle.StartCommand;
import turtlelab.labctl.cli.lifecycle.StatusCommand;
import turtlelab.labctl.cli.lifecycle.StopCommand;
import turtlelab.labctl.cli.lifecycle.TemporaryCommand;
import turtlelab.labctl.cli.lifecycle.UpCommand;
import turtlelab.labctl.cli.membership.JoinCommand;
import turtlelab.labctl.cli.membership.QuorumCommand;
import turtlelab.labctl.cli.membership.WhatIfCommand;
import turtlelab.labctl.cli.room.RoomCommand;
import turtlelab.labctl.cli.test.TestCommand;
import turtlelab.labctl.cli.time.TimeCommand;
import turtlelab.labctl.cli.tools.EnvCommand;
import turtlelab.labctl.cli.tools.ToolsCommand;
import turtlelab.labctl.cli.view.ViewCommand;

/** The list of labctl's top-level commands. */
final class LabctlCommands {

    /** In the order of the help. */
    private static final List<Group> GROUPS = List.of(
            group(
                    "Lab",
                    InitCommand.class,
                    UpCommand.class,
                    StartCommand.class,
                    StopCommand.class,
                    RestartCommand.class,
                    DownCommand.class,
                    TemporaryCommand.class),
            group(
                    "Inspect",
                    StatusCommand.class,
                    LogsCommand.class,
                    ExecCommand.class,
                    ConfigCommand.class,
                    DoctorCommand.class,
                    LabsCommand.class,
                    ViewCommand.class),
            group(
                    "Clients",
                    CtlCommand.class,
                    EtcdutlCommand.class,
                    EnvCommand.class,
                    KubeCommand.class,
                    CertsCommand.class),
            group(
                    "Faults",
                    KillCommand.class,
                    PauseCommand.class,
                    ResumeCommand.class,
                    FaultCommand.class,
                    TimeCommand.class),
            group("Test and measure", TestCommand.class, CheckCommand.class, BenchCommand.class, CompareCommand.class),
            group(
                    "Membership",
                    AddCommand.class,
                    RemoveCommand.class,
                    ReplaceCommand.class,
                    QuorumCommand.class,
                    WhatIfCommand.class,
                    JoinCommand.class,
                    AutoCommand.class),
            group("Discovery", DiscoveryCommand.class, DnsCommand.class, DnsClusterCommand.class),
            group("Teaching", LessonCommand.class, IncidentCommand.class, RoomCommand.class),
            group(
                    "Setup",
                    InstallCommand.class,
                    UninstallCommand.class,
                    ToolsCommand.class,
                    CompletionCommand.class,
                    VersionCommand.class,
                    HelpCommand.class));

    private static final List<Class<?>> ALL =
            GROUPS.stream().flatMap(it -> it.commands().stream()).toList();

    private static final List<Class<?>> NEED_ALL =
            List.of(HelpCommand.class, CompletionCommand.class, InstallCommand.class);

    /** The commands whose summaries the short help shows, in its order. */
    private static final List<Class<?>> EVERYDAY = List.of(
            UpCommand.class,
            StartCommand.class,
            StopCommand.class,
            DownCommand.class,
            StatusCommand.class,
            LogsCommand.class,
            ViewCommand.class,
            DoctorCommand.class,
            CtlCommand.class,
            KillCommand.class,
            FaultCommand.class,
            AddCommand.class,
            RemoveCommand.class,
            CheckCommand.class,
            TestCommand.class,
            LessonCommand.class);

    private record Group(String title, List<Class<?>> commands) {}

    private LabctlCommands() {}

    private static Group group(String title, Class<?>... commands) {
        return new Group(title, List.of(commands));
    }

    /** The command list of {@code labctl help}: the everyday commands, and the names of the others by task. */
    static String listEveryday() {
        var text = new StringBuilder("%nEveryday commands:%n".formatted());
        EVERYDAY.forEach(it -> text.append("  %-6s  %s%n".formatted(name(it), summary(it))));
        text.append("%nMore commands:%n".formatted());
        for (var group : GROUPS) {
            var others = group.commands().stream()
                    .filter(it -> !EVERYDAY.contains(it))
                    .map(LabctlCommands::name)
                    .collect(Collectors.joining(", "));
            text.append("  %-17s  %s%n".formatted(group.title() + ":", others));
        }
        return text.toString();
    }

    /** The command list of {@code labctl help --all}, grouped by task. */
    static String listByTask() {
        var text = new StringBuilder();
        for (var group : GROUPS) {
            text.append("%n%s:%n".formatted(group.title()));
            group.commands().forEach(it -> text.append("  %-11s  %s%n".formatted(name(it), summary(it))));
        }
        return text.toString();
    }

    private static String summary(Class<?> command) {
        return Objects.requireNonNull(command.getAnnotation(Command.class))
                .header()[0]
                .replace("%n", "");
    }

    static List<String> names() {
        return ALL.stream().map(LabctlCommands::name).toList();
    }

    /**
     * The commands that a command line needs: usually only the one that it runs or asks help for.
     * Loading the options of all takes longer than running most commands.
     */
    static List<Class<?>> neededBy(String... args) {
        if (args.length >= 2 && args[0].equals(name(HelpCommand.class))) {
            return standalone(args[1])
                    .map(it -> List.<Class<?>>of(it, HelpCommand.class))
                    .orElse(ALL);
        }
        if (args.length >= 2 && args[1].equals(HelpCommand.NAME)) {
            return ALL;
        }
        return args.length == 0
                ? ALL
                : standalone(args[0]).map(List::<Class<?>>of).orElse(ALL);
    }

    /** The command of this name, if it works without loading the others. */
    private static Optional<Class<?>> standalone(String name) {
        return ALL.stream()
                .filter(command -> name(command).equals(name) && !NEED_ALL.contains(command))
                .findFirst();
    }

    private static String name(Class<?> command) {
        return Objects.requireNonNull(command.getAnnotation(Command.class)).name();
    }
}
