package turtlelab.labctl.cli.membership;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import turtlelab.common.base.Clock;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.discovery.DiscoveryUrl;
import turtlelab.common.discovery.V2DiscoveryRegistry;
import turtlelab.common.discovery.dns.Dns;
import turtlelab.common.discovery.dns.NameServerOverride;
import turtlelab.common.membership.join.JoinJournal;
import turtlelab.common.membership.join.JoinRequest;
import turtlelab.common.membership.join.JoinResult;
import turtlelab.common.membership.join.JoinStrategy;
import turtlelab.common.membership.join.Joiner;
import turtlelab.common.membership.join.MemberSource;
import turtlelab.common.membership.join.MemberSources;
import turtlelab.common.tls.TlsFiles;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.cli.support.EndpointsOption;
import turtlelab.labctl.cli.support.OptionValues;
import turtlelab.labctl.cli.support.SessionMixin;
import turtlelab.labctl.join.DataDirProbe;
import turtlelab.labctl.join.JoinOutputFormat;
import turtlelab.labctl.join.JoinSettings;
import turtlelab.labctl.provider.LabFinder;
import turtlelab.labctl.render.ExitCodes;

/** {@code labctl join}. */
@Command(
        name = "join",
        header = "Prepare a cluster for a node, and print the node's start settings.",
        description = {
            "Decides whether to bootstrap, join or rejoin the cluster;"
                    + " adds a new node as a member according to the strategy, without risking the quorum;"
                    + " and prints settings for turtled or etcd. Starts nothing."
                    + " On failure nothing is printed to stdout.",
            "%nExit codes: 0 ok, 1 usage, 2 the guard refused, 3 the cluster is full, 4 cluster or service down,"
                    + " 6 another node is joining: try again."
        },
        footer = {
            "%nExamples:",
            "  eval $(labctl join --export --name n4 --discovery $URL \\",
            "      --initial-advertise-peer-urls http://127.0.0.5:2380)",
            "  labctl join -o flags --join-strategy prune --name n4 \\",
            "      --seeds http://127.0.0.2:2379",
            "  labctl join --dry-run --explain --name n4 --discovery-srv lab.test"
        })
public final class JoinCommand implements Callable<Integer> {
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);
    private static final int MAX_MEMBERS = 999;

    @Mixin
    private final SessionMixin run = new SessionMixin();

    @Mixin
    private final JoinOptions flags = new JoinOptions();

    @Option(
            names = "-o",
            paramLabel = "FORM",
            defaultValue = "env",
            description = "env, dropin, flags or json (default: ${DEFAULT-VALUE}).")
    private String form = "env";

    @Option(names = "--export", description = "With -o env: precede each line with export.")
    private boolean export;

    @Option(
            names = "--dead-after",
            paramLabel = "DURATION",
            defaultValue = "30s",
            description = "Treat a member as dead when unreachable for this long (default: ${DEFAULT-VALUE}).")
    private String deadAfter = "30s";

    @Option(
            names = "--learner",
            negatable = true,
            defaultValue = "true",
            fallbackValue = "true",
            description = "Join as a learner first (default); --no-learner: directly as a voter.")
    private boolean learner = true;

    @Option(names = "--dry-run", description = "Change nothing; print what would be done.")
    private boolean dryRun;

    @Option(names = "--explain", description = "Print every probe, decision and quorum calculation to stderr.")
    private boolean explain;

    @Mixin
    private final PromotionOptions promotion = new PromotionOptions();

    @Override
    public Integer call() throws InterruptedException {
        var environment = run.session().environment();
        var name = JoinOptions.value(flags.name, "NAME", "", environment);
        var output = check(name, environment);
        var dataDir = JoinOptions.value(flags.dataDir, "DATA_DIR", name + ".etcd", environment);
        var source = source(environment);
        var log = new JoinJournal();
        var request = request(name, dataDir, environment);
        var inherited = promotion.inheritedJoin();
        if (inherited.isPresent()) {
            promotion.finish(inherited.get(), request, name, run);
            return ExitCodes.OK;
        }
        var result = new Joiner(source, request, Clock.SYSTEM, log).run();
        if (explain || dryRun || flags.verbosity > 0) {
            log.lines().forEach(run::printErr);
        } else {
            log.lines().stream().filter(it -> it.startsWith("warning")).forEach(run::printErr);
        }
        var settings = settings(result, environment);
        settings.put("name", name);
        settings.put("data-dir", dataDir);
        var out = run.session().streams().out();
        out.print(output.print(JoinSettings.of(settings), export));
        out.flush();
        if (result instanceof JoinResult.Join joined && !dryRun) {
            promotion.finish(joined, request, name, run);
        }
        return ExitCodes.OK;
    }

    /** Validates the options in the same order as elastic-etcd. */
    private JoinOutputFormat check(String name, Map<String, String> environment) {
        require(!name.isEmpty(), "name must be set: give --name");
        require(peerUrls(environment).length > 0, "initial-advertise-peer-urls must consist at least of one url");
        var url = JoinOptions.value(flags.discovery, "DISCOVERY", "", environment);
        if (flags.domain == null && flags.seeds.isEmpty()) {
            parsed(url);
        }
        require(flags.methodCount() <= 1, "--discovery, --discovery-srv, --seeds: give one of them");
        var output =
                JoinOutputFormat.parse(form).orElseThrow(() -> OptionValues.invalid(JoinOutputFormat.invalid(form)));
        strategy(environment);
        require(!name.matches(".*[\\s,=\"].*"), "invalid name \"" + name + "\"");
        return output;
    }

    private static DiscoveryUrl parsed(String url) {
        require(!url.isBlank(), "discovery-url must be set: give --discovery, --discovery-srv or --seeds");
        try {
            return DiscoveryUrl.parse(url);
        } catch (IllegalArgumentException e) {
            throw OptionValues.invalid(String.valueOf(e.getMessage()));
        }
    }

    private JoinStrategy strategy(Map<String, String> environment) {
        var text = JoinOptions.value(flags.strategy, "JOIN_STRATEGY", "replace", environment);
        return JoinStrategy.parse(text).orElseThrow(() -> OptionValues.invalid(JoinStrategy.invalid(text)));
    }

    private String[] peerUrls(Map<String, String> environment) {
        var text =
                JoinOptions.value(flags.peerUrls, "INITIAL_ADVERTISE_PEER_URLS", "http://localhost:2380", environment);
        return text.isBlank() ? new String[0] : text.split(",");
    }

    private JoinRequest request(String name, String dataDir, Map<String, String> environment) {
        var data = new DataDirProbe(run.session().folder().resolve(dataDir));
        var size = number("CLUSTER_SIZE", flags.clusterSize, "-1", environment);
        var port = number("CLIENT_PORT", flags.clientPort, "2379", environment);
        require(size >= -1 && size <= MAX_MEMBERS, "--cluster-size: use -1 to " + MAX_MEMBERS);
        require(port > 0 && port <= 65_535, "--client-port: use 1 to 65535");
        return new JoinRequest(
                new JoinRequest.LocalNode(name, Arrays.asList(peerUrls(environment)), data.isFresh(), data.member()),
                new JoinRequest.Options(strategy(environment), learner, dryRun),
                new JoinRequest.Limits(size, port, OptionValues.duration("--dead-after", deadAfter), PROBE_TIMEOUT),
                credentials(environment));
    }

    /** The joining node's own variables override the certificate for the peer ports. */
    private ClientCredentials credentials(Map<String, String> environment) {
        var client = EndpointsOption.credentialsFor(flags.seeds, () -> LabFinder.findIn(run.session()), environment);
        var peer = new TlsFiles(
                environment.getOrDefault("ETCD_PEER_CERT_FILE", ""),
                environment.getOrDefault("ETCD_PEER_KEY_FILE", ""),
                environment.getOrDefault("ETCD_PEER_TRUSTED_CA_FILE", ""));
        return peer.equals(TlsFiles.NONE)
                ? client
                : new ClientCredentials(client.tls(), peer.read(), client.prefersTls(), client.login());
    }

    private static int number(
            String variable,
            @org.jspecify.annotations.Nullable String flag,
            String fallback,
            Map<String, String> environment) {
        var text = JoinOptions.value(flag, variable, fallback, environment);
        require(
                text.matches("-?\\d{1,5}"),
                "--%s: \"%s\" is not a number"
                        .formatted(variable.toLowerCase(Locale.ROOT).replace('_', '-'), text));
        return Integer.parseInt(text);
    }

    private MemberSource source(Map<String, String> environment) {
        if (!flags.seeds.isEmpty()) {
            return MemberSources.seeds(
                    flags.seeds.stream().map(OptionValues::url).toList());
        }
        if (flags.domain != null) {
            return MemberSources.dns(dns(), flags.domain, flags.suffix);
        }
        var url = parsed(JoinOptions.value(flags.discovery, "DISCOVERY", "", environment));
        return MemberSources.service(new V2DiscoveryRegistry(url), url.text());
    }

    /** SRV records name hosts, so the same name server must resolve those too. */
    private Dns dns() {
        if (flags.dnsServer != null) {
            OptionValues.address("--dns-server", flags.dnsServer);
            NameServerOverride.use(flags.dnsServer);
        }
        return NameServerOverride.dns();
    }

    private Map<String, String> settings(JoinResult result, Map<String, String> environment) {
        var settings = new HashMap<String, String>();
        switch (result) {
            case JoinResult.Bootstrap(var urls) -> {
                settings.put("initial-cluster-state", "new");
                settings.put("initial-advertise-peer-urls", String.join(",", urls));
                if (flags.domain != null) {
                    settings.put("discovery-srv", flags.domain);
                    settings.put("discovery-srv-name", flags.suffix);
                } else {
                    var url = JoinOptions.value(flags.discovery, "DISCOVERY", "", environment);
                    settings.put("discovery", parsed(url).text());
                }
            }
            case JoinResult.Resume _ -> settings.put("initial-cluster-state", "existing");
            case JoinResult.Join(var _, var urls, var cluster, var _) -> {
                settings.put("initial-cluster-state", "existing");
                settings.put("initial-cluster", cluster);
                settings.put("initial-advertise-peer-urls", String.join(",", urls));
            }
            case JoinResult.Refused(var kind, var reason) ->
                throw new LabException(kind(kind), "cluster join failed: " + reason);
        }
        return settings;
    }

    private static LabException.Kind kind(JoinResult.Kind kind) {
        return switch (kind) {
            case USAGE -> LabException.Kind.CONFIGURATION;
            case GUARD -> LabException.Kind.REFUSED;
            case FULL -> LabException.Kind.FULL;
            case DOWN -> LabException.Kind.UNAVAILABLE;
            case RACE -> LabException.Kind.RACE;
        };
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw OptionValues.invalid(message);
        }
    }
}
