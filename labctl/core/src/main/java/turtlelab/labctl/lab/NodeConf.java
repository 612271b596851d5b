package turtlelab.labctl.lab;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.drivers.api.Driver;
import turtlelab.drivers.api.NodeSpec;

/**
 * A node's settings file: nine lines in the shell's style, and one for each setting of the lab.
 * Both turtled and etcd (as environment) understand them. The only place where they are composed.
 */
public record NodeConf(Map<String, String> settings) {

    public static final String DATA_DIR = "ETCD_DATA_DIR";
    public static final String WAL_DIR = "ETCD_WAL_DIR";
    public static final String LISTEN_PEER_URLS = "ETCD_LISTEN_PEER_URLS";
    public static final String LISTEN_CLIENT_URLS = "ETCD_LISTEN_CLIENT_URLS";
    public static final List<String> DIRECTORIES = List.of(DATA_DIR, WAL_DIR);
    public static final List<String> PEER_URLS = List.of(LISTEN_PEER_URLS, "ETCD_INITIAL_ADVERTISE_PEER_URLS");
    public static final List<String> CLIENT_URLS = List.of(LISTEN_CLIENT_URLS, "ETCD_ADVERTISE_CLIENT_URLS");

    private static final Pattern LINE =
            Pattern.compile("(?:export\\s+)?([A-Z0-9_]+)=(?:\"((?:[^\"\\\\]|\\\\.)*)\"|'([^']*)'|([^\"]*?))(\\s+#.*)?");
    private static final Pattern SPECIAL = Pattern.compile("[\"\\\\$`]");
    private static final Pattern ESCAPED = Pattern.compile("\\\\([\"\\\\$`])");

    public NodeConf {
        settings = Collections.unmodifiableMap(new LinkedHashMap<>(settings));
    }

    /** The settings of one node of the lab. */
    public static NodeConf of(LabSpec lab, Driver driver, NodeSpec node, BootstrapConfig bootstrap) {
        var place = driver.location(node);
        var urls = NodeUrls.of(lab, driver, node);
        var peerHosts = Stream.concat(Stream.of(place.address()), driver.natAddress(node).stream())
                .toList();
        var clientHosts = Stream.concat(peerHosts.stream(), place.alsoListensOn().stream())
                .toList();
        var settings = new LinkedHashMap<String, String>();
        settings.put(DATA_DIR, place.data().toString());
        settings.put(
                LISTEN_PEER_URLS, listenUrls(lab, peerHosts, lab.portsOf(node).peer()));
        settings.put(
                LISTEN_CLIENT_URLS,
                listenUrls(lab, clientHosts, lab.portsOf(node).client()));
        settings.put("ETCD_NAME", node.name());
        settings.put("ETCD_INITIAL_ADVERTISE_PEER_URLS", urls.peer());
        settings.put("ETCD_ADVERTISE_CLIENT_URLS", urls.client());
        if (!bootstrap.cluster().isEmpty()) {
            settings.put("ETCD_INITIAL_CLUSTER", bootstrap.cluster());
        }
        settings.put("ETCD_INITIAL_CLUSTER_TOKEN", lab.token());
        settings.put("ETCD_INITIAL_CLUSTER_STATE", bootstrap.state());
        settings.putAll(new TreeMap<>(bootstrap.discovery()));
        settings.putAll(lab.settings().variables(node.name()));
        return new NodeConf(settings);
    }

    private static String listenUrls(LabSpec lab, List<String> hosts, int port) {
        return hosts.stream().map(host -> lab.url(host + ":" + port)).collect(Collectors.joining(","));
    }

    /** Parses a rendered file, skipping comments and other lines that are not settings. */
    public static NodeConf parse(String text) {
        var settings = new LinkedHashMap<String, String>();
        text.lines()
                .map(line -> LINE.matcher(line.strip()))
                .filter(line -> line.matches())
                .forEach(line -> settings.put(line.group(1), value(line)));
        return new NodeConf(settings);
    }

    private static String value(Matcher line) {
        var quoted = line.group(2);
        return quoted == null
                ? Objects.requireNonNullElse(line.group(3), line.group(4))
                : ESCAPED.matcher(quoted).replaceAll("$1");
    }

    /**
     * A copy with the lab's settings replaced; lines added by others are kept.
     *
     * @param before the variables that the lab has set so far
     */
    NodeConf reconfigured(Map<String, String> before, Map<String, String> after) {
        var changed = new LinkedHashMap<>(settings);
        changed.keySet().removeAll(before.keySet());
        changed.putAll(after);
        return new NodeConf(changed);
    }

    /** etcd disables the v2 API by default, and only its zap logger supports levels. */
    public NodeConf forEtcd() {
        var all = new LinkedHashMap<>(settings);
        all.putIfAbsent("ETCD_ENABLE_V2", "true");
        if (settings.containsKey("ETCD_LOG_LEVEL")) {
            all.putIfAbsent("ETCD_LOGGER", "zap");
        }
        return new NodeConf(all);
    }

    boolean isSecured() {
        return settings.containsKey("ETCD_CERT_FILE");
    }

    /**
     * A copy with these TLS settings. URLs become https, since a machine may have written http
     * ones.
     */
    NodeConf secured(Map<String, String> files) {
        var changed = new LinkedHashMap<>(settings);
        changed.replaceAll((name, value) -> name.matches(".*(PEER_URLS|CLIENT_URLS|INITIAL_CLUSTER)")
                ? value.replace("http://", "https://")
                : value);
        changed.putAll(files);
        return new NodeConf(changed);
    }

    /** The value of a variable. Both engines ignore an empty one. */
    public Optional<String> get(String variable) {
        return Optional.ofNullable(settings.get(variable)).filter(it -> !it.isEmpty());
    }

    boolean hasUrl(String variable, String url) {
        return List.of(get(variable).orElse("").split(",", -1)).contains(url);
    }

    /** A copy with this variable set or removed. */
    public NodeConf with(String variable, Optional<String> value) {
        var changed = new LinkedHashMap<>(settings);
        value.ifPresentOrElse(it -> changed.put(variable, it), () -> changed.remove(variable));
        return new NodeConf(changed);
    }

    /** The file's text. */
    public String render() {
        return settings.entrySet().stream()
                .map(it -> renderLine(it.getKey(), it.getValue()) + "\n")
                .collect(Collectors.joining());
    }

    /** The text of an existing file, changed to hold these settings. Its comments and unaffected lines stay. */
    String renderInto(String text) {
        var before = parse(text).settings();
        var result = new StringBuilder();
        for (var line : text.lines().toList()) {
            var setting = LINE.matcher(line.strip());
            var variable = setting.matches() ? setting.group(1) : "";
            var value = settings.get(variable);
            if (Objects.equals(value, before.get(variable))) {
                result.append(line).append('\n');
            } else if (value != null) {
                var comment = Objects.requireNonNullElse(setting.group(5), "");
                result.append(renderLine(variable, value)).append(comment).append('\n');
            }
        }
        var added = new LinkedHashMap<>(settings);
        added.keySet().removeAll(before.keySet());
        return result + new NodeConf(added).render();
    }

    private static String renderLine(String variable, String value) {
        return "%s=\"%s\"".formatted(variable, escaped(value));
    }

    /** As shells and turtled read it. */
    private static String escaped(String value) {
        return SPECIAL.matcher(value).replaceAll("\\\\$0");
    }
}
