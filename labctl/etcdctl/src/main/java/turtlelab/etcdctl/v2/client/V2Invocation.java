package turtlelab.etcdctl.v2.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import turtlelab.common.base.Clock;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.StdStreams;
import turtlelab.common.client.ClientConfig;
import turtlelab.common.client.ClientCredentials;
import turtlelab.common.client.GatewayCluster;
import turtlelab.etcdctl.context.CtlContext;
import turtlelab.etcdctl.context.MemberAddGuard;
import turtlelab.etcdctl.context.PasswordPrompt;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.flag.ParsedFlags;
import turtlelab.etcdctl.http.KeyspaceHint;

/** One invocation of a v2 command: its arguments, flags and cluster. */
public final class V2Invocation {

    private static final int NO_SYNC = 2;

    private final ParsedFlags flags;
    private final CtlContext context;
    private Optional<V2ClusterClient> cluster = Optional.empty();

    /**
     * Creates an invocation.
     *
     * @param flags including values from the environment, and without the command's name
     */
    public V2Invocation(ParsedFlags flags, CtlContext context) {
        this.flags = flags;
        this.context = context;
    }

    public ParsedFlags flags() {
        return flags;
    }

    /** The arguments. */
    public List<String> args() {
        return flags.args();
    }

    public StdStreams streams() {
        return context.streams();
    }

    public Clock time() {
        return context.time();
    }

    /** The check to run before a member is added. */
    public MemberAddGuard guard() {
        return context.guard();
    }

    /** The URL to dial for one that a member advertises. */
    public UnaryOperator<String> route() {
        return context.route();
    }

    /** What {@code --output} names. */
    public String format() {
        return flags.text(V2Flags.OUTPUT, "simple");
    }

    /** Prompts for a password. */
    public String password(String prompt) {
        return new PasswordPrompt(streams()).secret(prompt);
    }

    /**
     * Returns a client for all advertised client URLs, unless {@code --no-sync} is given. The first
     * call starts {@code --total-timeout}.
     *
     * @throws CtlException if no endpoint is reachable
     */
    public V2ClusterClient cluster() {
        var opened = cluster.orElseGet(this::open);
        cluster = Optional.of(opened);
        return opened;
    }

    private V2ClusterClient open() {
        var settings = new V2Settings(flags);
        var transport = settings.transport(this::password);
        var limit = settings.totalTimeout();
        var opened = settings.cluster(
                transport, Optional.of(Deadline.in(limit, time())), streams().err());
        if (settings.syncs()) {
            sync(settings, opened);
        }
        debugEndpoints(settings, opened);
        return opened;
    }

    /** Returns a client for the given endpoints only, without a total timeout. */
    public V2ClusterClient endpointsOnly() {
        var settings = new V2Settings(flags);
        var transport = settings.transport(this::password);
        var opened = settings.cluster(transport, Optional.empty(), streams().err());
        debugEndpoints(settings, opened);
        return opened;
    }

    /** Keeps the given endpoints if the response is unexpected. */
    private void sync(V2Settings settings, V2ClusterClient opened) {
        debug(settings, "start to sync cluster using endpoints(", opened, ")");
        try {
            opened.sync(route());
        } catch (V2UnavailableException e) {
            if (e.isUnreachable()) {
                throw new CtlException(NO_SYNC, e.text());
            }
        }
        debug(settings, "got endpoints(", opened, ") after sync");
    }

    private void debug(V2Settings settings, String before, V2ClusterClient opened, String after) {
        if (settings.isDebug()) {
            streams().err().println(before + String.join(",", opened.endpoints()) + after);
        }
    }

    private void debugEndpoints(V2Settings settings, V2ClusterClient opened) {
        if (settings.isDebug()) {
            streams().err().println("Cluster-Endpoints: " + String.join(", ", opened.endpoints()));
        }
    }

    /** Returns a v3 client for these endpoints, with the same certificates. */
    public GatewayCluster gateway(List<String> endpoints, Duration timeout) {
        var credentials = ClientCredentials.of(new V2Settings(flags).tls(), Optional.empty());
        return new GatewayCluster(ClientConfig.of(endpoints, timeout).with(credentials));
    }

    /** Returns a hint for a missing key, unless the API was chosen explicitly. */
    public Optional<String> hint(String key) {
        return context.environment().containsKey("ETCDCTL_API")
                ? Optional.empty()
                : new KeyspaceHint(cluster().endpoints(), new V2Settings(flags).tls()).ifV3Has(key);
    }
}
