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
import turtlelab.drivers.exec.LabException;
import turtlelab.drivers.exec.LocalShell;
import turtlelab.drivers.exec.Shell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.drivers.exec.ShellOutput;
import turtlelab.labctl.cert.NodeCertificates;

/**
 * A real etcd program.
 *
 * @param minor the 5 of 3.5.30
 */
public record EtcdBinary(Path path, String version, int minor) {
    private static final Pattern VERSION = Pattern.compile("etcd Version: (\\S+)");
    private static final Shell SHELL = new LocalShell(Duration.ofSeconds(30));

    /**
     * Asks the program for its version.
     *
     * @throws LabException unless it is etcd 3.4 to 3.7
     */
    public static EtcdBinary inspect(Path path) {
        if (!Files.isRegularFile(path) || !Files.isExecutable(path)) {
            throw LabException.invalid(path + " is not a program: name an etcd with --binary");
        }
        var found = VERSION.matcher(run(path, List.of()).out());
        if (!found.find()) {
            throw LabException.invalid(path + " --version reports no etcd version: name an etcd with --binary");
        }
        var version = found.group(1);
        if (!version.matches("3\\.[4-7]\\..*")) {
            throw LabException.invalid(
                    "%s is etcd %s, and labs support 3.4 to 3.7: name another with --binary".formatted(path, version));
        }
        return new EtcdBinary(path, version, version.charAt(2) - '0');
    }

    public boolean hasV2Api() {
        return minor < 6;
    }

    public boolean preVotesByDefault() {
        return minor >= 5;
    }

    /**
     * Has the program parse a node's settings. As variables, it would ignore those that it lacks.
     *
     * @throws LabException naming the first flag that it rejects
     */
    public void checkFlags(Map<String, String> variables) {
        var flags = variables.entrySet().stream()
                .map(it -> "--"
                        + it.getKey()
                                .substring("ETCD_".length())
                                .toLowerCase(Locale.ROOT)
                                .replace('_', '-')
                        + "="
                        + it.getValue())
                .filter(it -> !it.equals("--enable-v2=false"))
                .toList();
        var output = run(path, flags);
        if (!output.succeeded()) {
            throw LabException.invalid(
                    "etcd %s rejects a setting: %s. `%s --help` lists its flags; `--set FLAG=` removes one"
                            .formatted(version, output.err().lines().findFirst().orElse(""), path));
        }
    }

    /** The environment that starts it with a node's settings. */
    Map<String, String> environment(NodeConf conf) {
        var all = new HashMap<>(conf.forEtcd().settings());
        if (!hasV2Api()) {
            all.remove("ETCD_ENABLE_V2");
        }
        all.replaceAll((name, value) -> name.endsWith("_CRL_FILE") ? NodeCertificates.derCrl(value) : value);
        return all;
    }

    private static ShellOutput run(Path path, List<String> flags) {
        return SHELL.run(ShellCommand.of(Stream.concat(Stream.of(path.toString(), "--version"), flags.stream())
                .toList()));
    }
}
