package turtlelab.etcdctl.v2.client;

import java.util.List;
import turtlelab.etcdctl.context.CtlContext;
import turtlelab.etcdctl.flag.FlagSpec;
import turtlelab.etcdctl.flag.GlobalFlags;
import turtlelab.etcdctl.flag.ParsedFlags;
import turtlelab.etcdctl.http.SrvDiscoveryFlags;

/** The flags that every v2 command takes, and their {@code ETCDCTL_*} variables. */
public final class V2Flags {

    static final String ENDPOINT = "endpoint";
    static final String PEERS = "peers";
    static final String NO_SYNC = "no-sync";
    static final String OUTPUT = "output";
    static final String TIMEOUT = "timeout";
    static final String TOTAL_TIMEOUT = "total-timeout";
    static final String USERNAME = "username";
    static final String CERT_FILE = "cert-file";
    static final String KEY_FILE = "key-file";
    static final String CA_FILE = "ca-file";

    /** Asks for the help of a command instead of the command. */
    public static final String HELP = "help";

    /** All of them. */
    public static final List<FlagSpec> GLOBAL = List.of(
            FlagSpec.text(GlobalFlags.ENDPOINTS, "client URLs, separated by commas"),
            FlagSpec.text(ENDPOINT, "old name of --endpoints"),
            FlagSpec.text(PEERS, "older name of --endpoints").or('C'),
            FlagSpec.onOff(NO_SYNC, "use only these endpoints, not all members"),
            FlagSpec.text(OUTPUT, "simple, extended or json").or('o'),
            FlagSpec.onOff(GlobalFlags.DEBUG, "print each request as a curl command"),
            FlagSpec.duration(TIMEOUT, "timeout of each request (2s)"),
            FlagSpec.duration(TOTAL_TIMEOUT, "timeout of the whole command (5s)"),
            FlagSpec.text(USERNAME, "user, or user:password").or('u'),
            SrvDiscoveryFlags.domain('D'),
            SrvDiscoveryFlags.insecure(),
            FlagSpec.text(CERT_FILE, "client certificate file"),
            FlagSpec.text(KEY_FILE, "client key file"),
            FlagSpec.text(CA_FILE, "CA file for verifying servers"),
            FlagSpec.onOff(HELP, "show help").or('h'));

    private static final List<String> IN_THE_ENVIRONMENT = List.of(
            GlobalFlags.ENDPOINTS, ENDPOINT, PEERS, USERNAME, SrvDiscoveryFlags.DOMAIN, CERT_FILE, KEY_FILE, CA_FILE);

    private V2Flags() {}

    /** Takes from the environment what the command line did not give. */
    public static void addEnvironment(ParsedFlags flags, CtlContext context) {
        for (var name : IN_THE_ENVIRONMENT) {
            var value = context.environment().getOrDefault(GlobalFlags.variable(name), "");
            if (!value.isEmpty()) {
                flags.putIfAbsent(name, value);
            }
        }
        GlobalFlags.fallBack(flags, context.certificates(), CERT_FILE, KEY_FILE, CA_FILE);
        GlobalFlags.fallBack(flags, context.timeout(), TIMEOUT);
        GlobalFlags.fallBack(flags, context.timeout(), TOTAL_TIMEOUT);
    }
}
