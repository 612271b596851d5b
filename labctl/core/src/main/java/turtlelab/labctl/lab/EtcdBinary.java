package turtlelab.labctl.lab;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import turtlelab.common.base.EtcdVersion;
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.Shell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.exec.ShellOutput;
import turtlelab.labctl.cert.NodeCertificates;
import turtlelab.labctl.setting.EtcdFeature;
import turtlelab.labctl.tools.Platform;

/** A real etcd program. */
public record EtcdBinary(Path path, EtcdVersion version) {
    private static final Pattern VERSION = Pattern.compile("etcd Version: (\\S+)");
    /** The variables of a plain lab, which need no check and so cost a start no time. */
    private static final Pattern IN_EVERY_VERSION =
            Pattern.compile("ETCD_(NAME|DATA_DIR|UNSUPPORTED_ARCH|INITIAL_CLUSTER(_TOKEN|_STATE)?"
                    + "|(LISTEN_PEER|LISTEN_CLIENT|INITIAL_ADVERTISE_PEER|ADVERTISE_CLIENT)_URLS)");

    /** Without it, etcd 3.4 exits at once on arm64. */
    private static final Map<String, String> ALLOW_ARM64 = Map.of("ETCD_UNSUPPORTED_ARCH", "arm64");

    static final Duration TIMEOUT = Duration.ofSeconds(30);

    /**
     * Asks the program for its version.
     *
     * @throws LabException unless it is an etcd that labs support
     */
    public static EtcdBinary inspect(Path path, Shell shell) {
        if (!Files.isRegularFile(path) || !Files.isExecutable(path)) {
            throw LabException.invalid(path + " is not a program: name an etcd with --binary");
        }
        var found = VERSION.matcher(run(shell, path.toString(), List.of()).out());
        if (!found.find()) {
            throw LabException.invalid(path + " --version reports no etcd version: name an etcd with --binary");
        }
        var version = EtcdVersion.parse(found.group(1)).filter(EtcdVersion::isSupported);
        if (version.isEmpty()) {
            throw LabException.invalid("%s is etcd %s, and labs support %s and later: name another with --binary"
                    .formatted(path, found.group(1), EtcdVersion.oldestKnown().majorMinor()));
        }
        return new EtcdBinary(path, version.get());
    }

    /** The etcdctl and etcdutl of its release. */
    List<Path> clients() {
        return Stream.of("etcdctl", "etcdutl")
                .map(path::resolveSibling)
                .filter(it -> Files.isRegularFile(it) && !ProgramLocator.isBundled(it))
                .toList();
    }

    public boolean has(EtcdFeature feature) {
        return feature.isIn(version);
    }

    /**
     * Has the program parse a node's settings. As variables, it would ignore those that it lacks.
     *
     * @throws LabException naming the first flag that it rejects
     */
    void checkFlags(Map<String, String> variables, Shell shell, String program) {
        var flags = variables.entrySet().stream()
                .filter(it -> it.getKey().startsWith("ETCD_")
                        && !IN_EVERY_VERSION.matcher(it.getKey()).matches())
                .map(it -> "--"
                        + it.getKey()
                                .substring("ETCD_".length())
                                .toLowerCase(Locale.ROOT)
                                .replace('_', '-')
                        + "="
                        + it.getValue())
                .filter(it -> !it.equals("--enable-v2=false"))
                .toList();
        if (flags.isEmpty()) {
            return;
        }
        var output = run(shell, program, flags);
        if (!output.succeeded()) {
            throw LabException.invalid(
                    "etcd %s rejects a setting: %s. `%s --help` lists its flags; `--set FLAG=` removes one"
                            .formatted(version, output.err().lines().findFirst().orElse(""), program));
        }
    }

    /** The environment that starts it with a node's settings. */
    Map<String, String> environment(NodeConf conf) {
        var all = new HashMap<>(conf.settings());
        if (!has(EtcdFeature.ARM64) && Platform.ofHost().arch().equals("arm64")) {
            all.putAll(ALLOW_ARM64);
        }

        all.replaceAll((name, value) -> name.endsWith("_CRL_FILE") ? NodeCertificates.derCrl(value) : value);
        return all;
    }

    private static ShellOutput run(Shell shell, String program, List<String> flags) {
        var args =
                Stream.concat(Stream.of(program, "--version"), flags.stream()).toList();
        return shell.run(ShellCommand.of(args).with(ALLOW_ARM64));
    }
}
