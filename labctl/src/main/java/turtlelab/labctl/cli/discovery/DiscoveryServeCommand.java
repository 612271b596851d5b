package turtlelab.labctl.cli.discovery;

import java.net.InetSocketAddress;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.cli.support.SessionMixin;
import turtlelab.labctl.discovery.DiscoveryServer;
import turtlelab.labctl.discovery.DiscoveryServer.Faults;
import turtlelab.labctl.discovery.DiscoveryTokenStore;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl discovery serve}. */
@Command(
        name = "serve",
        header = "Run a discovery service until Ctrl-C.",
        description = {
            "It implements etcd's protocol: /new?size=N creates a token, and members register under it."
                    + " State is kept in memory, so a restart loses all tokens.",
            "%nThe fault flags make it slow, failing or stale, to show how nodes react."
        },
        footer = {
            "%nExamples:",
            "  labctl discovery serve",
            "  labctl discovery serve --listen 0.0.0.0:8087 --fail-every 3"
        })
final class DiscoveryServeCommand implements Callable<Integer> {

    static final String DEFAULT_ADDRESS = "127.0.0.1:8087";

    @Mixin
    private final SessionMixin run = new SessionMixin();

    @Option(
            names = "--listen",
            paramLabel = "HOST:PORT",
            defaultValue = DEFAULT_ADDRESS,
            description = "Where to listen (default: ${DEFAULT-VALUE}).")
    private String listen = DEFAULT_ADDRESS;

    @Option(
            names = "--advertise",
            paramLabel = "URL",
            description = "Base URL of tokens (default: the listen address).")
    private String advertise = "";

    @Option(
            names = "--token-ttl",
            paramLabel = "DURATION",
            defaultValue = "168h",
            description = "Expire a token after this long (default: ${DEFAULT-VALUE}).")
    private String ttl = "168h";

    @Option(
            names = "--delay",
            paramLabel = "DURATION",
            defaultValue = "0s",
            description = "Fault: delay each response by this long.")
    private String delay = "0s";

    @Option(names = "--fail-every", paramLabel = "N", description = "Fault: fail every Nth request with status 500.")
    private int failEvery;

    @Option(
            names = "--stale",
            paramLabel = "DURATION",
            defaultValue = "0s",
            description = "Fault: omit entries newer than this from lists.")
    private String stale = "0s";

    @Override
    public Integer call() throws InterruptedException {
        var time = run.session().context().time();
        var settings = new DiscoveryTokenStore.Settings(
                OptionValues.duration("--token-ttl", ttl), OptionValues.duration("--stale", stale));
        OptionValues.atLeast(0, "--fail-every", failEvery);
        var faults = new Faults(OptionValues.duration("--delay", delay), failEvery);
        try (var server = DiscoveryServer.open(
                address(listen), advertise, new DiscoveryTokenStore(settings, time), faults, time)) {
            run.print(server.url());
            run.printErr("a new token: curl '%s/new?size=3'".formatted(server.url()));
            run.awaitInterrupt();
        }
        return ExitCodes.OK;
    }

    private static InetSocketAddress address(String text) {
        if (!text.matches(".+:\\d{1,5}")) {
            throw OptionValues.invalid("--listen %s: use host:port".formatted(text));
        }
        return OptionValues.address("--listen", text);
    }
}
