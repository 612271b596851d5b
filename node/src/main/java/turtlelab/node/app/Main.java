package turtlelab.node.app;

import java.nio.file.Path;
import java.util.List;
import turtlelab.common.base.UserLocale;
import turtlelab.common.discovery.dns.NameServerOverride;
import turtlelab.common.labcontrol.ResetRequest;
import turtlelab.common.tls.JsseSettings;
import turtlelab.node.app.auto.MgmtEnvironment;
import turtlelab.node.app.flags.ConfigException;
import turtlelab.node.app.flags.FlagParser;
import turtlelab.node.app.flags.FlagSettings;
import turtlelab.node.app.flags.NodeUsage;
import turtlelab.node.app.host.HostDaemon;
import turtlelab.node.app.join.ElasticEnvironment;
import turtlelab.node.app.log.LogSetup;
import turtlelab.node.app.snapshot.NodeSnapshotCommand;
import turtlelab.node.labcontrol.LabControlServer;

/** The entry point of {@code turtled}: parses the configuration, then runs the node or fails. */
public final class Main {

    private Main() {}

    /** Does not return while the node runs. */
    public static void main(String[] args) {
        UserLocale.findUndecoded(args).ifPresent(it -> {
            System.err.println("turtled: " + it);
            System.exit(1);
        });
        NameServerOverride.disableCache();
        JsseSettings.apply();
        System.exit(run(List.of(args)));
    }

    /** Runs the command given by these arguments; returns the exit code. */
    static int run(List<String> args) {
        if (!args.isEmpty() && args.getFirst().equals("snapshot")) {
            return new NodeSnapshotCommand(System.out, System.err).run(args.subList(1, args.size()));
        }
        if (args.size() == 3 && args.getFirst().equals(LabControlServer.COMMAND)) {
            return LabControlServer.forward(Path.of(args.get(1)), args.get(2), System.err);
        }
        try {
            var commandLine = FlagParser.parse(asFlags(args));
            if (commandLine.help()) {
                System.out.print(NodeUsage.text());
                return 0;
            }
            var environment = MgmtEnvironment.translate(
                    ElasticEnvironment.translate(System.getenv()),
                    commandLine.values().keySet());
            var settings = FlagSettings.of(commandLine.values(), environment);
            if (settings.bool("version")) {
                System.out.print(NodeVersion.text(settings.text("reported-version")));
                return 0;
            }

            configureLog(settings);
            var config = NodeConfig.of(settings);
            if (!settings.text("dns-server").isEmpty()) {
                NameServerOverride.use(settings.text("dns-server"));
            }
            return config.host().isPresent()
                    ? HostDaemon.run(config, config.host().get(), NodeVersion.own(), settings.warnings())
                    : NodeDaemon.run(new NodeLaunch(settings, config, System.getenv()));
        } catch (ConfigException e) {
            System.err.println(e.getMessage());
            if (e.showUsage()) {
                System.err.print(NodeUsage.text());
            }
            return e.exitCode();
        }
    }

    /**
     * Accepts {@code version} and {@code help} as commands, as many programs do but etcd does not.
     */
    private static List<String> asFlags(List<String> args) {
        return args.equals(List.of("version")) || args.equals(List.of("help")) ? List.of("--" + args.getFirst()) : args;
    }

    private static void configureLog(FlagSettings settings) {
        var format = settings.text("log-format");
        boolean isJson = format.equals("json")
                || (format.isEmpty() && settings.text("logger").equals("zap"));
        LogSetup.configure(settings.text("log-level"), isJson, ResetRequest.isAllowed(System.getenv()));
    }
}
