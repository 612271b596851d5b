package turtlelab.node.app.join;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.client.Login;
import turtlelab.common.discovery.DiscoveryUrl;
import turtlelab.common.discovery.dns.DnsJavaResolver;
import turtlelab.common.discovery.dns.SrvCluster;
import turtlelab.common.membership.auto.AutoClusterState;
import turtlelab.common.membership.join.JoinRequest;
import turtlelab.common.membership.join.JoinStrategy;
import turtlelab.common.text.GoDuration;
import turtlelab.common.tls.CaTrustManager;
import turtlelab.common.tls.Tls;
import turtlelab.common.tls.TlsFileException;
import turtlelab.common.tls.TlsFiles;
import turtlelab.node.app.flags.ConfigException;
import turtlelab.node.app.flags.FlagSettings;
import turtlelab.node.discovery.DiscoveryMethod;

/**
 * A parser for the flags that select how a node discovers the initial members; at most one is set.
 */
public final class DiscoveryFlags {
    private static final int MAX_MEMBERS = 99;
    private static final int MAX_PORT = 65_535;
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);

    private DiscoveryFlags() {}

    /**
     * Parses the discovery method.
     *
     * @throws ConfigException when the flags conflict
     */
    public static DiscoveryMethod read(FlagSettings settings) throws ConfigException {
        checkNameServer(settings);
        var source = source(settings);
        if (!settings.text("join-strategy").isEmpty()) {
            return elastic(
                    settings,
                    source.orElseThrow(() -> ConfigException.refused(
                            "--join-strategy needs --discovery, --discovery-srv or --seeds to find the members")));
        }
        if (source.isPresent()) {
            return source.get();
        }
        if (settings.number("discovery-srv-expect") > 0) {
            throw ConfigException.refused("--discovery-srv-expect without --discovery-srv: name the domain");
        }
        return new DiscoveryMethod.StaticList();
    }

    private static Optional<DiscoveryMethod.Dynamic> source(FlagSettings settings) throws ConfigException {
        if (!settings.text("discovery").isEmpty()) {
            return Optional.of(new DiscoveryMethod.ServiceUrl(service(settings)));
        }
        if (settings.isGiven("discovery-endpoints") || settings.isGiven("discovery-token")) {
            return Optional.of(keys(settings));
        }
        if (!settings.text("discovery-srv").isEmpty()) {
            return Optional.of(dns(settings));
        }
        var seeds = clientUrls(settings, "seeds");
        return seeds.isEmpty() ? Optional.empty() : Optional.of(new DiscoveryMethod.Seeds(seeds));
    }

    private static List<String> clientUrls(FlagSettings settings, String flag) {
        return AutoClusterState.urls(settings.text(flag)).stream()
                .map(url -> url.contains("://") ? url : "http://" + url)
                .toList();
    }

    private static DiscoveryMethod.V3Keys keys(FlagSettings settings) throws ConfigException {
        var credentials = credentials(settings);
        var endpoints = AutoClusterState.urls(settings.text("discovery-endpoints")).stream()
                .map(credentials::url)
                .toList();
        var token = settings.text("discovery-token");
        if (endpoints.isEmpty() || !token.matches("[^/\\s]+")) {
            throw ConfigException.refused("--discovery-endpoints and --discovery-token go together:"
                    + " client URLs of a running cluster, and a token without a slash");
        }
        return new DiscoveryMethod.V3Keys(endpoints, token, credentials);
    }

    private static ClientCredentials credentials(FlagSettings settings) throws ConfigException {
        var files = new TlsFiles(
                settings.text("discovery-cert"), settings.text("discovery-key"), settings.text("discovery-cacert"));
        var user = settings.text("discovery-user");
        var password = settings.text("discovery-password");
        var login = password.isEmpty() ? Login.parse(user) : Optional.of(new Login(user, password));
        try {
            var tls = settings.bool("discovery-insecure-skip-tls-verify")
                    ? new Tls(files.identity(), files.trustManager(true, CaTrustManager.ChainPolicy.NONE))
                    : files.read();
            return new ClientCredentials(
                    tls, tls, !tls.equals(Tls.NONE) || !settings.bool("discovery-insecure-transport"), login);
        } catch (TlsFileException e) {
            throw ConfigException.refused(String.valueOf(e.getMessage()));
        }
    }

    private static DiscoveryMethod elastic(FlagSettings settings, DiscoveryMethod.Dynamic source)
            throws ConfigException {
        var text = settings.text("join-strategy");
        var strategy = JoinStrategy.parse(text).orElseThrow(() -> ConfigException.refused(JoinStrategy.invalid(text)));
        var size = settings.text("cluster-size");
        if (!size.matches("-1|[0-9]{1,3}")) {
            throw ConfigException.refused("--cluster-size " + size + ": use -1, 0, or 1 to 999");
        }
        var deadAfter = settings.duration("dead-after");
        return new DiscoveryMethod.Elastic(
                source,
                new JoinRequest.Options(strategy, settings.bool("join-learner"), false),
                new JoinRequest.Limits(
                        Integer.parseInt(size),
                        (int) Math.min(settings.number("client-port"), MAX_PORT),
                        deadAfter,
                        PROBE_TIMEOUT));
    }

    private static void checkNameServer(FlagSettings settings) throws ConfigException {
        var server = settings.text("dns-server");
        try {
            if (!server.isEmpty()) {
                DnsJavaResolver.server(server);
            }
        } catch (IllegalArgumentException e) {
            throw ConfigException.refused("--dns-server: " + e.getMessage());
        }
    }

    private static DiscoveryUrl service(FlagSettings settings) throws ConfigException {
        try {
            return DiscoveryUrl.parse(settings.text("discovery"));
        } catch (IllegalArgumentException e) {
            throw ConfigException.refused(String.valueOf(e.getMessage()));
        }
    }

    private static DiscoveryMethod.DnsSrv dns(FlagSettings settings) throws ConfigException {
        var expected = settings.number("discovery-srv-expect");
        if (expected > MAX_MEMBERS) {
            throw ConfigException.refused("--discovery-srv-expect: use 1 to " + MAX_MEMBERS);
        }
        var limit = GoDuration.parse(settings.text("discovery-srv-timeout"));
        return new DiscoveryMethod.DnsSrv(
                new SrvCluster.Query(
                        settings.text("discovery-srv"),
                        settings.text("discovery-srv-name"),
                        settings.text("name"),
                        settings.urls("initial-advertise-peer-urls").texts()),
                new DiscoveryMethod.DnsWait((int) expected, limit.orElse(Duration.ZERO)));
    }
}
