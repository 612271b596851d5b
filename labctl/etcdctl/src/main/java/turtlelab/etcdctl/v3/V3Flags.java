package turtlelab.etcdctl.v3;

import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.flag.FlagSpec;
import turtlelab.etcdctl.flag.GlobalFlags;
import turtlelab.etcdctl.flag.ParsedFlags;
import turtlelab.etcdctl.http.SrvDiscoveryFlags;

/** The flags that every v3 command takes, and their {@code ETCDCTL_*} variables. */
public final class V3Flags {

    static final String WRITE_OUT = "write-out";
    static final String DIAL_TIMEOUT = "dial-timeout";
    static final String COMMAND_TIMEOUT = "command-timeout";
    static final String KEEPALIVE_TIME = "keepalive-time";
    static final String KEEPALIVE_TIMEOUT = "keepalive-timeout";
    static final String HEX = "hex";

    /** All of them. */
    public static final List<FlagSpec> GLOBAL = List.of(
            FlagSpec.texts(GlobalFlags.ENDPOINTS, "host:port or URLs, separated by commas"),
            FlagSpec.text(WRITE_OUT, "simple, fields, json, protobuf or table").or('w'),
            FlagSpec.onOff(HEX, "write keys and values in hexadecimal"),
            FlagSpec.duration(DIAL_TIMEOUT, "connection timeout (2s)"),
            FlagSpec.duration(COMMAND_TIMEOUT, "command timeout (5s)"),
            FlagSpec.onOff(GlobalFlags.DEBUG, "print the settings"),
            FlagSpec.duration(KEEPALIVE_TIME, "idle time before a keepalive ping (10s)"),
            FlagSpec.duration(KEEPALIVE_TIMEOUT, "keepalive ping timeout (6s)"),
            FlagSpec.onOff("insecure-transport", "no TLS unless a URL or a file says so (true)"),
            FlagSpec.onOff("insecure-skip-tls-verify", "skip server certificate verification"),
            SrvDiscoveryFlags.insecure(),
            FlagSpec.text("cacert", "CA file for verifying servers"),
            FlagSpec.text("cert", "client certificate file"),
            FlagSpec.text("key", "client key file"),
            FlagSpec.text("user", "NAME:PASSWORD, or NAME"),
            FlagSpec.text("password", "password for --user; prompted if omitted"),
            SrvDiscoveryFlags.domain('d'),
            FlagSpec.text(SrvDiscoveryFlags.NAME, "service is _etcd-client-NAME"));

    private V3Flags() {}

    /**
     * Takes from the environment what the command line did not give.
     *
     * @throws CtlException when both give the same
     */
    static void addEnvironment(
            V3Subcommand command, ParsedFlags flags, Map<String, String> environment, PrintStream err) {
        var unknown = new TreeMap<String, String>();
        environment.forEach((name, value) -> {
            if (name.startsWith(GlobalFlags.PREFIX)) unknown.put(name, value);
        });
        unknown.remove("ETCDCTL_API");
        if (command == V3Subcommand.WATCH) {
            unknown.remove("ETCDCTL_WATCH_KEY");
            unknown.remove("ETCDCTL_WATCH_RANGE_END");
        }
        for (var flag : GLOBAL) {
            var variable = GlobalFlags.variable(flag.name());
            var value = unknown.remove(variable);
            if (value == null || value.isEmpty()) continue;
            if (flags.has(flag.name())) {
                throw new CtlException(
                        1,
                        "pkg/flags: conflicting environment variable \"%s\" is shadowed by".formatted(variable)
                                + " corresponding command-line flag"
                                + " (either unset environment variable or disable flag)");
            }
            if (flag.accepts(value)) {
                flags.putIfAbsent(flag.name(), value);
            }
        }
        unknown.forEach((name, value) ->
                err.println("pkg/flags: unrecognized environment variable %s=%s".formatted(name, value)));
    }
}
