package turtlelab.node.app;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import turtlelab.node.app.flags.ConfigException;
import turtlelab.node.app.flags.FlagSettings;
import turtlelab.node.base.HttpUrl;
import turtlelab.node.base.ServerInfo;

/** A validator with etcd's checks for conflicting flags, in its order and wording, then our own. */
final class ConfigValidator {
    private static final int MAX_ELECTION_MILLIS = 50_000;
    private static final int MAX_VALIDITY_YEARS = 1000;
    private static final Set<String> LEVELS = Set.of("debug", "info", "warn", "error", "panic", "fatal");

    private ConfigValidator() {}

    static void check(FlagSettings settings, Path data) throws ConfigException {
        bindable(settings, "listen-peer-urls");
        bindable(settings, "listen-client-urls");
        withHost(settings, "initial-advertise-peer-urls");
        withHost(settings, "advertise-client-urls");
        oneBootstrap(settings);
        timers(settings);
        clientUrlsAdvertised(settings);
        oneOf(settings, "auto-compaction-mode", Set.of("", "periodic", "revision"));
        leaseCheckpoints(settings);

        settings.refuseUnsupported();
        notEmpty(settings);
        if (!hasMember(data)) {
            peerUrlsAdvertised(settings);
        }
        wildcardClientAdvertised(settings);
        if (!LEVELS.contains(settings.text("log-level").toLowerCase(Locale.ROOT))) {
            oneOf(settings, "log-level", LEVELS);
        }
        oneOf(settings, "log-format", Set.of("", "json", "console"));
        oneOf(settings, "reported-version", Set.of(ServerInfo.REFERENCE_VERSION, "3.4.23"));
        bindable(settings, "listen-client-http-urls");
        v2Deprecation(settings);
        long years = settings.number("self-signed-cert-validity");
        if (years < 1 || years > MAX_VALIDITY_YEARS) {
            throw ConfigException.verifying("--self-signed-cert-validity: use 1 to " + MAX_VALIDITY_YEARS);
        }
    }

    /** A member with data has its peer URLs in the cluster, and ignores the flag. */
    private static boolean hasMember(Path data) {
        return Stream.of("member/identity", "member/snap/db").map(data::resolve).anyMatch(Files::exists);
    }

    private static void v2Deprecation(FlagSettings settings) throws ConfigException {
        var stage = settings.text("v2-deprecation");
        if (!stage.matches("not-yet|write-only(-skip-check)?")) {
            throw ConfigException.refused(
                    "--v2-deprecation: use not-yet, write-only or write-only-skip-check; turtled never drops v2 data");
        }
        if (!stage.equals("not-yet") && settings.isGiven("enable-v2") && settings.bool("enable-v2")) {
            throw ConfigException.refused("--enable-v2 conflicts with --v2-deprecation=" + stage);
        }
    }

    /** Only an address or {@code localhost} can be bound; a name might mean another machine. */
    private static void bindable(FlagSettings settings, String flag) throws ConfigException {
        for (var url : settings.urls(flag).urls()) {
            if (!url.isSocketFile() && !url.host().equals("localhost") && !isAddress(url.bareHost())) {
                throw ConfigException.verifying("expected IP in URL for binding (" + url + ")");
            }
        }
    }

    private static boolean isAddress(String host) {
        return host.matches("(\\d{1,3}\\.){3}\\d{1,3}")
                ? Stream.of(host.split("\\.")).allMatch(part -> Integer.parseInt(part) < 256)
                : host.contains(":") && host.matches("[0-9A-Fa-f:.]+");
    }

    private static void withHost(FlagSettings settings, String flag) throws ConfigException {
        for (var url : settings.urls(flag).urls()) {
            if (url.host().isEmpty()) {
                throw ConfigException.verifying(
                        "--" + flag + " [\"" + url + "\"] must be \"host:port\" (unexpected empty host (" + url + "))");
            }
        }
    }

    private static void oneBootstrap(FlagSettings settings) throws ConfigException {
        var set = Stream.of("initial-cluster", "discovery", "discovery-endpoints", "discovery-srv")
                .filter(settings::isGiven)
                .count();
        if (set > 1) {
            throw ConfigException.verifying("multiple discovery or bootstrap flags are set."
                    + " Choose one of \"initial-cluster\", \"discovery\" or \"discovery-srv\"");
        }
    }

    private static void timers(FlagSettings settings) throws ConfigException {
        var heartbeat = settings.number("heartbeat-interval");
        var election = settings.number("election-timeout");
        if (heartbeat == 0) {
            throw ConfigException.verifying("--heartbeat-interval must be >0 (set to 0ms)");
        }
        if (election == 0) {
            throw ConfigException.verifying("--election-timeout must be >0 (set to 0ms)");
        }
        if (5 * heartbeat > election) {
            throw ConfigException.verifying(
                    "--election-timeout[%dms] should be at least as 5 times as --heartbeat-interval[%dms]"
                            .formatted(election, heartbeat));
        }
        if (election > MAX_ELECTION_MILLIS) {
            throw ConfigException.verifying("--election-timeout[%dms] is too long, and should be set less than %dms"
                    .formatted(election, MAX_ELECTION_MILLIS));
        }
    }

    private static void clientUrlsAdvertised(FlagSettings settings) throws ConfigException {
        // An etcd config file may omit it, but with a wildcard listener the default would be a
        // guess.
        boolean hasDefault = settings.isFromConfigFile()
                && settings.urls("listen-client-urls").urls().stream().noneMatch(HttpUrl::wildcard);
        if (settings.isGiven("listen-client-urls") && !settings.isGiven("advertise-client-urls") && !hasDefault) {
            throw ConfigException.refused("error verifying flags, --advertise-client-urls is required when"
                    + " --listen-client-urls is set explicitly. See 'turtled --help'.\n"
                    + "When listening on specific address(es),"
                    + " this etcd process must advertise accessible url(s) to each connected client.");
        }
    }

    private static void leaseCheckpoints(FlagSettings settings) throws ConfigException {
        var flag = "experimental-enable-lease-checkpoint";
        if (settings.bool(flag + "-persist") && !settings.bool(flag)) {
            throw ConfigException.verifying("setting %s-persist requires %s".formatted(flag, flag));
        }
    }

    private static void oneOf(FlagSettings settings, String flag, Set<String> allowed) throws ConfigException {
        var value = settings.text(flag);
        if (!allowed.contains(value)) {
            throw ConfigException.verifying("unknown " + flag + " \"" + value + "\"");
        }
    }

    private static void notEmpty(FlagSettings settings) throws ConfigException {
        for (var flag : List.of("listen-peer-urls", "listen-client-urls", "initial-advertise-peer-urls")) {
            if (settings.urls(flag).isEmpty()) {
                throw ConfigException.refused("--" + flag + " must name at least one URL");
            }
        }
        if (settings.text("name").isEmpty()) {
            throw ConfigException.refused("--name must not be empty");
        }
    }

    /** etcd guesses one of the machine's addresses here; an error is better than a wrong guess. */
    private static void peerUrlsAdvertised(FlagSettings settings) throws ConfigException {
        var wild = settings.urls("listen-peer-urls").urls().stream().filter(HttpUrl::wildcard);
        var url = wild.findFirst();
        if (url.isPresent() && !settings.isGiven("initial-advertise-peer-urls")) {
            throw ConfigException.refused(
                    "--initial-advertise-peer-urls is required when --listen-peer-urls listens on every address ("
                            + url.get()
                            + "): set it to a URL that the other members can reach");
        }
    }

    /** With a wildcard listener and no advertised URL, clients cannot find this member. */
    private static void wildcardClientAdvertised(FlagSettings settings) throws ConfigException {
        var wild = settings.urls("listen-client-urls").urls().stream().filter(HttpUrl::wildcard);
        var url = wild.findFirst();
        if (url.isPresent() && settings.urls("advertise-client-urls").isEmpty()) {
            throw ConfigException.refused(
                    "--advertise-client-urls must not be empty when --listen-client-urls listens on every address ("
                            + url.get()
                            + "): set it to a URL that clients can reach");
        }
    }
}
