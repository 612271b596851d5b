package turtlelab.labctl.cli;

import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import turtlelab.classroom.command.CommandEffect;
import turtlelab.classroom.command.ParsedCommand;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.common.tls.TlsFiles;
import turtlelab.etcdctl.EtcdctlLine;
import turtlelab.etcdctl.EtcdctlMain;
import turtlelab.etcdctl.context.CtlContext;
import turtlelab.etcdctl.context.MemberAddGuard;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.flag.GlobalFlags;
import turtlelab.etcdctl.flag.GoFlagException;
import turtlelab.etcdctl.v3.V3Subcommand;
import turtlelab.labctl.cert.CertSubject;
import turtlelab.labctl.cli.membership.QuorumAddGuard;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.cli.support.TargetNotice;
import turtlelab.labctl.lab.FaultDaemonProcess;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.Ports;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.provider.CliSession;
import turtlelab.labctl.provider.LabFinder;

/**
 * The help entry and defaults of {@code labctl ctl}; {@link Labctl} passes its arguments on
 * unparsed. Without explicit endpoints it connects to the current lab.
 */
@Command(
        name = CtlCommand.NAME,
        header = "Run etcdctl commands on the lab: `labctl ctl member list`.",
        description = {
            "Without --endpoints or ETCDCTL_ENDPOINTS it connects to the current lab,"
                    + " and refuses if another program answers there.",
            "Without a lab it says so and connects to 127.0.0.1:2379, as etcdctl does."
                    + " At a terminal it asks before it changes anything there.",
            "In a TLS lab it presents root's certificate, unless another is given.",
            "On a lab, `snapshot save` reads from the leader.",
            "A flag overrides its ETCDCTL_ variable, and --seat or LAB_SEAT" + " overrides ETCDCTL_ENDPOINTS.",
            "Timeouts are longer while `labctl time` slows the lab.",
            "`member add` consults the quorum guard first, since a new voter counts before it runs:"
                    + " it exits with 2 (1 for the v2 command) if the new member could cause quorum loss."
                    + " --force adds it anyway, as bin/etcdctl always does."
        },
        footer = {
            "%nExamples:",
            "  labctl ctl cluster-health",
            "  labctl ctl member list",
            "  labctl ctl member add n4 --peer-urls=http://127.0.0.5:2380 --learner",
            "  labctl ctl --help               list its commands"
        })
final class CtlCommand {

    static final String NAME = "ctl";

    private static final String ENDPOINTS = "ETCDCTL_ENDPOINTS";
    private static final Set<String> ENDPOINT_VARIABLES =
            Set.of(ENDPOINTS, "ETCDCTL_ENDPOINT", "ETCDCTL_PEERS", "ETCDCTL_DISCOVERY_SRV");
    private static final Set<String> V2_VARIABLES = Set.of("ETCDCTL_ENDPOINT", "ETCDCTL_PEERS");
    private static final Set<String> ENDPOINT_FLAGS = Set.of("endpoints", "endpoint", "peers", "discovery-srv");

    /** In lab time; longer than a node's own request timeout. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** An emulated node takes seconds for the first request of each kind. */
    private static final Duration EMULATED_TIMEOUT = Duration.ofMinutes(1);

    private static final Duration MANUAL_TIMEOUT = Duration.ofDays(1);
    private static final String PAUSED_NOTICE =
            "labctl: time is paused; requests that need other nodes wait for `labctl time deliver`";

    private CtlCommand() {}

    /**
     * The environment, with the lab's endpoints if no others are given. It says so if the command goes anywhere else
     * than to a lab in the current folder.
     *
     * @param isTopLevel false for a line of a lesson or a page, which has a folder of its own
     */
    static Map<String, String> environment(CliSession session, List<String> args, boolean isTopLevel) {
        var env = new HashMap<>(session.environment());
        if (session.seat().isPresent()) {
            env.keySet().removeAll(ENDPOINT_VARIABLES); // they may be those of another seat
        }
        var line = parse(args, env);
        line.ifPresent(it -> removeIgnored(env, it));
        if (EtcdctlMain.calls(args, V3Subcommand.SNAPSHOT_SAVE)
                && env.getOrDefault(ENDPOINTS, "").contains(",")) {
            LabFinder.findIn(session).ifPresent(it -> env.remove(ENDPOINTS, it.endpoints())); // as `labctl env` sets it
        }
        if (env.keySet().stream().anyMatch(ENDPOINT_VARIABLES::contains)
                || line.filter(CtlCommand::namesEndpoints).isPresent()) {
            return env;
        }
        var effect = line.map(ParsedCommand::of)
                .filter(ParsedCommand::needsLab)
                .map(ParsedCommand::effect)
                .orElse(CommandEffect.NONE);
        boolean connects = effect != CommandEffect.NONE && effect != CommandEffect.META;
        var lab = LabFinder.findIn(session);
        if (lab.isPresent()) {
            if (effect.altersLab() && isTopLevel) {
                new TargetNotice(session).announceFolder(lab.get().folder());
            }
            env.put(ENDPOINTS, OptionValues.url(endpointsOf(lab.get(), args, connects)));
            return env;
        }
        var ofSeat = session.seat().map(it -> it.serviceAddress(Ports.STANDARD.client()));
        ofSeat.ifPresent(it -> env.put(ENDPOINTS, OptionValues.url(it)));
        if (connects) {
            var address = ofSeat.orElse(isV2(line.orElseThrow()) ? "127.0.0.1:2379 or 4001" : "127.0.0.1:2379");
            new TargetNotice(session).announceDefault(folder(session), address, effect.altersLab());
        }
        return env;
    }

    /** Removes the variables that a flag overrides, and those of endpoints that etcdctl would pass over. */
    private static void removeIgnored(Map<String, String> env, EtcdctlLine line) {
        line.flags().values().keySet().forEach(flag -> env.remove(GlobalFlags.variable(flag)));
        ENDPOINT_VARIABLES.forEach(it -> env.remove(it, ""));
        if (!isV2(line)) {
            env.keySet().removeAll(V2_VARIABLES);
        }
    }

    private static boolean namesEndpoints(EtcdctlLine line) {
        var flags = line.flags();
        if (ENDPOINT_FLAGS.stream().anyMatch(it -> !flags.text(it, "").isEmpty())) {
            return true;
        }
        if (flags.has("endpoints") && isV2(line)) { // v2 would take its default, while v3 reports the mistake itself
            throw OptionValues.invalid("--endpoints is empty: name a server, or leave it out to use the lab");
        }
        return flags.has("endpoints");
    }

    private static boolean isV2(EtcdctlLine line) {
        return line.command().startsWith("v2 ");
    }

    private static String endpointsOf(LiveLab lab, List<String> args, boolean connects) {
        if (connects) {
            new ClusterProbe(lab).requireOwnEndpoints();
        }
        return EtcdctlMain.calls(args, V3Subcommand.SNAPSHOT_SAVE) ? snapshotSource(lab) : lab.endpoints();
    }

    /** A snapshot is of one node, and the leader has applied most. */
    private static String snapshotSource(LiveLab lab) {
        try {
            var status = new ClusterProbe(lab).probeRoles();
            var responding = status.reports().stream()
                    .filter(it -> it.status().isPresent())
                    .findFirst();
            return lab.endpoint(status.leader()
                    .or(() -> responding)
                    .orElse(status.reports().getFirst())
                    .node());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return lab.endpoints();
        }
    }

    /** Adds the quorum guard and, if the target is a TLS lab, root's client certificate. */
    static CtlContext inLab(CtlContext ctlContext, CliSession session, List<String> args) {
        Supplier<Optional<LiveLab>> target =
                () -> LabFinder.findIn(session).filter(lab -> isTarget(lab, ctlContext, args));
        boolean hasCertificates = Files.exists(folder(session).certificates());
        var files = (hasCertificates ? target.get() : Optional.<LiveLab>empty())
                .filter(it -> it.spec().tls())
                .map(it -> it.authority().files(CertSubject.ROOT));
        var adjusted = withLabTime(ctlContext, session, args);
        if (session.environment().containsKey("LAB_ACCELERATION")
                && target.get().map(LiveLab::spec).filter(session::emulates).isPresent()) {
            adjusted = adjusted.withTimeout(EMULATED_TIMEOUT);
        }
        return adjusted.with(files.orElse(TlsFiles.NONE))
                .routedBy(url -> target.get().map(lab -> lab.route(url)).orElse(url))
                .guardedBy(new QuorumAddGuard(() -> target.get().map(LiveLab::clientConfig)));
    }

    /** Lengthens the default timeout if the target is a lab whose time is slowed or paused. */
    static CtlContext withLabTime(CtlContext ctlContext, CliSession session, List<String> args) {
        var clockSpeed = new FaultDaemonProcess(folder(session)).pace();
        if (clockSpeed == ClockSpeed.FULL) {
            return ctlContext;
        }
        return LabFinder.findIn(session)
                .filter(lab -> isTarget(lab, ctlContext, args))
                .map(lab -> slowed(ctlContext, clockSpeed, lab))
                .orElse(ctlContext);
    }

    private static boolean isTarget(LiveLab lab, CtlContext ctlContext, List<String> args) {
        var named = String.join(" ", args)
                + ENDPOINT_VARIABLES.stream()
                        .map(it -> ctlContext.environment().getOrDefault(it, ""))
                        .toList();
        return Stream.of(lab.endpoints().split(",", -1)).anyMatch(it -> named.contains(it.replaceFirst(".*//", "")));
    }

    private static CtlContext slowed(CtlContext ctlContext, ClockSpeed clockSpeed, LiveLab lab) {
        if (clockSpeed != ClockSpeed.HAND) {
            return ctlContext.withTimeout(clockSpeed.toHostTime(TIMEOUT));
        }
        if (!lab.spec().tls()) { // with TLS no message is held
            ctlContext.streams().err().println(PAUSED_NOTICE);
        }
        return ctlContext.withTimeout(MANUAL_TIMEOUT);
    }

    private static LabFolder folder(CliSession session) {
        return LabFolder.beside(session.labFile(), session.seat());
    }

    private static Optional<EtcdctlLine> parse(List<String> args, Map<String, String> environment) {
        // What follows `watch --` belongs to another program.
        var own = new ArrayList<>(
                EtcdctlMain.calls(args, V3Subcommand.WATCH)
                        ? args.stream().takeWhile(it -> !it.equals("--")).toList()
                        : args);
        if (EtcdctlMain.calls(args, V3Subcommand.MEMBER_ADD)) {
            own.removeIf(MemberAddGuard.FORCE::equals);
        }
        try {
            return Optional.of(EtcdctlLine.parse(own, environment));
        } catch (GoFlagException | CtlException _) {
            return Optional.empty(); // the client reports the mistake
        }
    }
}
