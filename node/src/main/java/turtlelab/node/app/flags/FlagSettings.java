package turtlelab.node.app.flags;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import turtlelab.common.flags.FeatureGate;
import turtlelab.common.flags.NodeFlag;
import turtlelab.common.flags.NodeFlags;
import turtlelab.common.text.GoDuration;
import turtlelab.common.text.GoText;
import turtlelab.node.base.UrlSet;

/**
 * The effective value of every flag: from the command line, else the environment, else the env
 * file, else its default. A flag in both command line and environment is rejected, as in etcd; the
 * file just has lower precedence. With etcd's YAML file, all other sources are ignored.
 */
public final class FlagSettings {
    private static final String CONFIG_FILE = "config-file";

    private final Map<String, String> given = new HashMap<>();
    private final List<String> warnings = new ArrayList<>();
    private final Optional<ConfigFile> configFile;

    private FlagSettings(Optional<ConfigFile> configFile) {
        this.configFile = configFile;
    }

    /**
     * Merges the sources.
     *
     * @throws ConfigException when a value is invalid, sources conflict, or a flag is rejected
     */
    public static FlagSettings of(Map<NodeFlag, String> commandLine, Map<String, String> environment)
            throws ConfigException {
        var settings = new FlagSettings(Optional.empty());
        commandLine.forEach((flag, value) -> settings.given.put(flag.name(), value));
        if (settings.text(CONFIG_FILE).isEmpty()) {
            settings.given.put(CONFIG_FILE, environment.getOrDefault("ETCD_CONFIG_FILE", ""));
        }
        if (settings.text(CONFIG_FILE).isEmpty()) {
            settings.given.remove(CONFIG_FILE);
            settings.readEnvironment(commandLine, new TreeMap<>(environment));
            if (settings.isGiven("env-file")) {
                settings.readEnvFile(Path.of(settings.text("env-file")));
            }
        }
        boolean isReplaced = settings.isGiven(CONFIG_FILE) && !settings.bool("version");
        return (isReplaced ? settings.replacedByConfigFile(environment) : settings)
                .addWarnings()
                .resolveAliases();
    }

    /** Gives a renamed flag the value of its old name, and a gate's flag the gate's. */
    private FlagSettings resolveAliases() throws ConfigException {
        for (var old : List.copyOf(given.keySet())) {
            var name = old.replaceFirst("^experimental-", "");
            if (NodeFlags.find(name).isPresent()) {
                setThrough("--" + old, name, text(old));
            }
        }
        try {
            for (var it : FeatureGate.parse(text("feature-gates")).entrySet()) {
                setGate(it.getKey(), it.getValue());
            }
        } catch (IllegalArgumentException e) {
            throw ConfigException.verifying("--feature-gates: " + e.getMessage());
        }
        return this;
    }

    private void setGate(FeatureGate gate, boolean on) throws ConfigException {
        var source = "the feature gate " + gate.name();
        if (!gate.flag().isEmpty() && flag(gate.flag()).support() == NodeFlag.Support.WORKS) {
            setThrough(source, gate.flag(), String.valueOf(on));
        } else if (on != gate.isBeta()) {
            warnings.add(source + " is known but not supported: it has no effect");
        }
    }

    private void setThrough(String alias, String name, String value) throws ConfigException {
        if (!given.computeIfAbsent(name, _ -> value).equals(value)) {
            throw ConfigException.verifying("%s and --%s conflict: set only one".formatted(alias, name));
        }
    }

    private FlagSettings replacedByConfigFile(Map<String, String> environment) throws ConfigException {
        var file = ConfigFile.read(Path.of(text(CONFIG_FILE)));
        var settings = new FlagSettings(Optional.of(file));
        settings.given.putAll(file.values());
        var ignored = NodeFlags.all().stream()
                .filter(it -> !Set.of(CONFIG_FILE, "version").contains(it.name()))
                .filter(it -> isGiven(it.name()) || environment.containsKey(it.variable()))
                .map(NodeFlag::name)
                .toList();
        if (!ignored.isEmpty()) {
            settings.warnings.add("with --config-file, flags and variables are ignored (%s): set them in %s"
                    .formatted(String.join(", ", ignored), text(CONFIG_FILE)));
        }
        settings.warnings.addAll(file.warnings());
        return settings;
    }

    public boolean isFromConfigFile() {
        return configFile.isPresent();
    }

    /**
     * Adds the YAML file locations of the keys that the error mentions, if there is such a file.
     */
    public ConfigException withLocations(ConfigException failure) {
        var message = String.valueOf(failure.getMessage());
        return configFile
                .map(it -> ConfigException.refused(message + it.locationsIn(message)))
                .orElse(failure);
    }

    /** A copy with these values overridden. */
    public FlagSettings with(Map<String, String> others) {
        var all = new FlagSettings(configFile);
        all.given.putAll(given);
        all.given.putAll(others);
        all.warnings.addAll(warnings);
        return all;
    }

    /** The non-fatal warnings, in order. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** Whether any source has set the flag. */
    public boolean isGiven(String name) {
        return given.containsKey(name);
    }

    public String text(String name) {
        var value = given.get(name);
        return value != null ? value : flag(name).defaultText();
    }

    public boolean bool(String name) {
        return GoText.parseBool(text(name)).orElse(false);
    }

    public long number(String name) {
        return FlagValidator.number(text(name)).orElseThrow();
    }

    public Duration millis(String name) {
        return Duration.ofMillis(number(name));
    }

    public Duration duration(String name) {
        return GoDuration.parse(text(name)).orElse(Duration.ZERO);
    }

    public UrlSet urls(String name) {
        var text = text(name);
        return text.isEmpty() ? UrlSet.EMPTY : UrlSet.forClients(text);
    }

    private void readEnvironment(Map<NodeFlag, String> commandLine, Map<String, String> environment)
            throws ConfigException {
        for (var variable : environment.entrySet()) {
            if (!variable.getKey().startsWith("ETCD_")) {
                continue;
            }
            var flag = NodeFlags.ofVariable(variable.getKey()).orElse(null);
            if (flag == null) {
                // Without the value, which may be a password.
                warnings.add("unrecognized environment variable " + variable.getKey());
            } else if (commandLine.containsKey(flag)) {
                throw ConfigException.refused("conflicting environment variable \""
                        + flag.variable()
                        + "\" is shadowed by corresponding command-line flag"
                        + " (either unset environment variable or disable flag)");
            } else if (!variable.getValue().isEmpty()) {
                put(flag, variable.getValue(), "");
            }
        }
    }

    private void readEnvFile(Path file) throws ConfigException {
        var fromFile = new HashMap<String, String>();
        for (var assignment : EnvFile.read(file, warnings::add)) {
            var location = file + ":" + assignment.line();
            var flag = NodeFlags.ofVariable(assignment.key()).orElse(null);
            if (flag == null) {
                warnings.add(location + ": unrecognized key " + assignment.key());
                continue;
            }
            check(flag, assignment.value(), " at " + location);
            if (!assignment.value().isEmpty()) {
                fromFile.put(flag.name(), assignment.value());
            }
        }
        fromFile.forEach(given::putIfAbsent);
    }

    private void put(NodeFlag flag, String value, String location) throws ConfigException {
        check(flag, value, location);
        given.put(flag.name(), value);
    }

    private static void check(NodeFlag flag, String value, String location) throws ConfigException {
        var error = value.isEmpty()
                ? null
                : FlagValidator.parseError(flag.kind(), value).orElse(null);
        if (error != null) {
            throw ConfigException.verifying(
                    "invalid value " + GoText.quoted(value) + " for " + flag.variable() + location + ": " + error);
        }
    }

    private FlagSettings addWarnings() {
        for (var flag : NodeFlags.all()) {
            var set = isGiven(flag.name()) && !text(flag.name()).equals(flag.defaultText());
            if (set && flag.support() == NodeFlag.Support.IGNORED) {
                warnings.add("--" + flag.name() + " is known but not supported: it has no effect");
            }
        }
        if (bool("unsafe-no-fsync")) {
            warnings.add("--unsafe-no-fsync: a loss of power may lose or damage this member's data");
        }
        return this;
    }

    /**
     * Rejects unsupported flags that must not be ignored silently. Called after etcd's own checks,
     * whose errors take precedence.
     *
     * @throws ConfigException naming the flag
     */
    public void refuseUnsupported() throws ConfigException {
        for (var flag : NodeFlags.all()) {
            var set = isGiven(flag.name()) && !text(flag.name()).equals(flag.defaultText());
            if (set && flag.support() == NodeFlag.Support.REFUSED) {
                throw ConfigException.refused(
                        "--%s is not supported by this version of turtled".formatted(flag.name()));
            }
        }
    }

    private static NodeFlag flag(String name) {
        return NodeFlags.find(name).orElseThrow(() -> new IllegalArgumentException("no such flag: " + name));
    }
}
