package turtlelab.etcdctl.v3;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import turtlelab.api.DowngradeRequest.DowngradeAction;
import turtlelab.common.base.Clock;
import turtlelab.common.base.StdStreams;
import turtlelab.common.tls.TlsFiles;
import turtlelab.etcdctl.client.GrpcCallException;
import turtlelab.etcdctl.client.GrpcCluster;
import turtlelab.etcdctl.context.CtlContext;
import turtlelab.etcdctl.context.MemberAddGuard;
import turtlelab.etcdctl.context.PasswordPrompt;
import turtlelab.etcdctl.context.SnapshotRunner;
import turtlelab.etcdctl.display.Display;
import turtlelab.etcdctl.display.FieldsDisplay;
import turtlelab.etcdctl.display.JsonDisplay;
import turtlelab.etcdctl.display.ProtobufDisplay;
import turtlelab.etcdctl.display.SimpleDisplay;
import turtlelab.etcdctl.display.TableDisplay;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.flag.GlobalFlags;
import turtlelab.etcdctl.flag.ParsedFlags;
import turtlelab.etcdctl.flag.Pflags;
import turtlelab.etcdctl.http.KeyspaceHint;
import turtlelab.etcdctl.v3.auth.AccessFlags;
import turtlelab.etcdctl.v3.auth.V3AuthCommands;
import turtlelab.etcdctl.v3.check.CheckCommands;
import turtlelab.etcdctl.v3.lease.ElectCommand;
import turtlelab.etcdctl.v3.lease.LockCommand;
import turtlelab.etcdctl.v3.lease.V3LeaseCommands;
import turtlelab.etcdctl.v3.maintenance.MaintenanceCommands;
import turtlelab.etcdctl.v3.maintenance.SnapshotCommands;
import turtlelab.etcdctl.v3.watch.MirrorCommand;
import turtlelab.etcdctl.v3.watch.V3WatchCommand;

/** The v3 etcdctl, which parses the command line and runs the command. */
public final class V3Program {

    private final StdStreams streams;
    private final Map<String, String> environment;
    private final Clock time;
    private final UnaryOperator<String> route;
    private final MemberAddGuard guard;
    private final SnapshotRunner files;
    private final TlsFiles certificates;
    private final Optional<Duration> timeout;

    public V3Program(CtlContext context) {
        this.streams = context.streams();
        this.environment = context.environment();
        this.time = context.time();
        this.route = context.route();
        this.guard = context.guard();
        this.certificates = context.certificates();
        this.timeout = context.timeout();
        this.files = context.snapshotRunner();
    }

    /**
     * Runs one command.
     *
     * @param args the whole command line, including the command
     * @throws GoFlagException if a flag is invalid
     */
    public void run(V3Subcommand command, List<String> args) throws InterruptedException {
        int separator = command == V3Subcommand.WATCH ? args.indexOf("--") : -1;
        int end = separator < 0 ? args.size() : separator;
        var flags = flags(command, args.subList(0, end));
        V3Flags.addEnvironment(command, flags, environment, streams.err());
        GlobalFlags.fallBack(flags, certificates, "cert", "key", "cacert");
        GlobalFlags.fallBack(flags, timeout, V3Flags.COMMAND_TIMEOUT);

        if (flags.isOn(GlobalFlags.DEBUG)) {
            printSettings(flags);
        }
        ExtensionWarnings.of(command, flags, !guard.equals(MemberAddGuard.NONE)).forEach(streams.err()::println);
        if (runOffline(command, flags)) {
            return;
        }
        var connections = V3Connections.of(flags).with(new AccessFlags(flags).access(new PasswordPrompt(streams)));
        try (var cluster = connections.withTimeout()) {
            connections.logIn(cluster);
            try {
                if (command.isLongLived()) {
                    runLongLived(command, flags, args.subList(end, args.size()), connections);
                } else {
                    run(command, flags, connections, cluster);
                }
            } catch (GrpcCallException e) {
                throw CtlErrors.of(e, cluster);
            }
        }
    }

    /** Runs a command that needs no cluster; returns false for all others. */
    private boolean runOffline(V3Subcommand command, ParsedFlags flags) {
        var out = streams.out();
        switch (command) {
            case VERSION -> out.print("etcdctl version: 3.5.30\nAPI version: 3.5\n");
            case SNAPSHOT_STATUS -> snapshots(flags).status(flags);
            case SNAPSHOT_RESTORE -> snapshots(flags).restore(flags, command.flags());
            case COMPLETION_BASH -> out.print(EtcdctlCompletion.forBash(flags));
            case COMPLETION_ZSH -> out.print(EtcdctlCompletion.forZsh(flags));
            case COMPLETION_FISH -> out.print(EtcdctlCompletion.forFish(flags));
            case COMPLETION_POWERSHELL -> out.print(EtcdctlCompletion.forPowershell(flags));
            default -> {
                return false;
            }
        }
        return true;
    }

    private SnapshotCommands snapshots(ParsedFlags flags) {
        return new SnapshotCommands(display(flags), streams, files);
    }

    /** Commands that make their own connections, and last until they are interrupted. */
    private void runLongLived(V3Subcommand command, ParsedFlags flags, List<String> rest, V3Connections connections)
            throws GrpcCallException, InterruptedException {
        var display = display(flags);
        switch (command) {
            case WATCH -> new V3WatchCommand(connections, display, streams, time).run(flags, rest, environment);
            case LOCK -> new LockCommand(connections, streams, time).run(flags, display);
            case ELECT -> new ElectCommand(connections, display, time).run(flags, streams.err());
            case MAKE_MIRROR -> mirror(flags, connections);
            case CHECK_PERF -> new CheckCommands(connections, streams, time).perf(flags);
            case CHECK_DATASCALE ->
                new CheckCommands(connections, streams, time)
                        .datascale(flags, connections.endpoints().getFirst());
            default -> throw new IllegalArgumentException(command.words());
        }
    }

    private void run(V3Subcommand command, ParsedFlags flags, V3Connections connections, GrpcCluster cluster)
            throws GrpcCallException, InterruptedException {
        var display = display(flags);
        var keys = new V3KvCommands(cluster, streams);
        var members = new V3MemberCommands(cluster, display, streams);
        var leases = new V3LeaseCommands(cluster, display, time);
        var endpoints = new EndpointCommands(connections::withTimeout, cluster, display, time, route);
        var maintenance = new MaintenanceCommands(cluster, display, streams);

        switch (command) {
            case PUT -> keys.put(flags, display);
            case GET -> get(flags, keys, cluster);
            case DEL -> keys.delete(flags, display);
            case TXN -> keys.txn(flags, display);
            case LEASE_GRANT -> leases.grant(flags);
            case LEASE_REVOKE -> leases.revoke(flags);
            case LEASE_TIME_TO_LIVE -> leases.timeToLive(flags);
            case LEASE_LIST -> leases.list();
            case LEASE_KEEP_ALIVE -> leases.keepAlive(flags, streams.out());
            case MEMBER_LIST -> members.list(flags);
            case MEMBER_ADD -> members.add(flags, guard);
            case MEMBER_REMOVE -> members.remove(flags);
            case MEMBER_UPDATE -> members.update(flags);
            case MEMBER_PROMOTE -> members.promote(flags);
            case ENDPOINT_HEALTH -> endpoints.health(flags, streams.err());
            case ENDPOINT_STATUS -> endpoints.status(flags, streams.err());
            case ENDPOINT_HASHKV -> maintenance.hashes(flags, endpoints.of(flags));
            case COMPACTION -> maintenance.compact(flags);
            case ALARM_LIST -> maintenance.listAlarms(flags);
            case ALARM_DISARM -> maintenance.disarm(flags);
            case DEFRAG -> defragment(flags, maintenance, endpoints);
            case SNAPSHOT_SAVE -> save(flags, connections, snapshots(flags));

            case DOWNGRADE_VALIDATE -> maintenance.downgrade(DowngradeAction.VALIDATE, flags);
            case DOWNGRADE_ENABLE -> maintenance.downgrade(DowngradeAction.ENABLE, flags);
            case DOWNGRADE_CANCEL -> maintenance.downgrade(DowngradeAction.CANCEL, flags);
            case MOVE_LEADER -> endpoints.moveLeader(flags);
            default -> new V3AuthCommands(cluster, flags, display, streams).run(command);
        }
    }

    private void mirror(ParsedFlags flags, V3Connections source) throws GrpcCallException, InterruptedException {
        var destination = source.with(new AccessFlags(flags).toDestination(new PasswordPrompt(streams)));
        new MirrorCommand(source, destination::to, streams.out(), time).run(flags);
    }

    private static void defragment(ParsedFlags flags, MaintenanceCommands maintenance, EndpointCommands endpoints) {
        if (flags.has("data-dir")) {
            throw new CtlException(
                    CtlErrors.FAILED,
                    "Error: only a running member defragments its files: start it and leave out --data-dir;"
                            + " it goes on serving meanwhile");
        }
        maintenance.defragment(endpoints.of(flags));
    }

    /** No timeout, since the state may be large. */
    private static void save(ParsedFlags flags, V3Connections connections, SnapshotCommands snapshots)
            throws GrpcCallException {
        try (var cluster = connections.withoutTimeout()) {
            snapshots.save(flags, cluster);
        }
    }

    private void get(ParsedFlags flags, V3KvCommands keys, GrpcCluster cluster) throws GrpcCallException {
        var response = keys.get(flags, display(flags));
        boolean isPlain = flags.args().size() == 1 && !flags.isOn("from-key") && !flags.isOn("prefix");
        if (response.getCount() == 0 && isPlain && !environment.containsKey("ETCDCTL_API")) {
            new KeyspaceHint(
                            cluster.endpoints().stream()
                                    .map(cluster.access()::url)
                                    .toList(),
                            cluster.access().tls())
                    .ifV2Has(flags.args().getFirst(), response.getHeader().getRevision() == 1)
                    .ifPresent(streams.err()::println);
        }
    }

    private static ParsedFlags flags(V3Subcommand command, List<String> args) {
        var known = new ArrayList<>(V3Flags.GLOBAL);
        known.addAll(command.flags());
        var flags = new Pflags(known).parse(args);
        return flags.withArgs(flags.args().subList(command.size(), flags.args().size()));
    }

    private Display display(ParsedFlags flags) {
        return switch (flags.text(V3Flags.WRITE_OUT, "simple")) {
            case "simple" -> new SimpleDisplay(streams, flags.isOn(V3Flags.HEX), flags.isOn("print-value-only"));
            case "fields" -> new FieldsDisplay(streams.out());
            case "json" -> new JsonDisplay(streams.out(), flags.isOn(V3Flags.HEX));
            case "protobuf" -> new ProtobufDisplay(streams.out());
            case "table" -> new TableDisplay(streams.out());
            default -> throw new CtlException(Display.BAD_FEATURE, "Error: unsupported output format");
        };
    }

    private void printSettings(ParsedFlags flags) {
        for (var flag : V3Flags.GLOBAL) {
            var value = flags.text(flag.name(), "");
            var shown = switch (flag.name()) {
                case "password" -> value.isEmpty() ? "" : "***";
                case "user" -> value.replaceFirst("(?s):.*", ":***");
                default -> value;
            };
            streams.err().println(GlobalFlags.variable(flag.name()) + "=" + shown);
        }
    }
}
