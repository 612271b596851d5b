package turtlelab.ctl.v2.call;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import turtlelab.ctl.flag.CtlFailure;
import turtlelab.ctl.flag.Flags;
import turtlelab.ctl.setting.AddGuard;
import turtlelab.ctl.setting.Prompt;
import turtlelab.ctl.setting.Setting;
import turtlelab.ctl.wire.OtherKeyspace;
import turtlelab.join.base.Clock;
import turtlelab.join.base.Deadline;
import turtlelab.join.base.Streams;

/**
 * One invocation of a v2 command: its arguments, flags and cluster.
 */
public final class Call {

    private static final int NO_SYNC = 2;

    private final Flags flags;
    private final Setting setting;
    private Optional<Cluster> cluster = Optional.empty();

    /**
 * Creates an invocation.
 * @param flags including values from the environment, and without the command's name
 */
    public Call(Flags flags, Setting setting) {
        this.flags = flags;
        this.setting = setting;
    }

    public Flags flags() {
        return flags;
    }

    /** The arguments. */
    public List<String> words() {
        return flags.words();
    }

    public Streams streams() {
        return setting.streams();
    }

    public Clock time() {
        return setting.time();
    }

    /**
 * The check to run before a member is added.
 */
    public AddGuard guard() {
        return setting.guard();
    }

    /** The URL to dial for one that a member advertises. */
    public UnaryOperator<String> route() {
        return setting.route();
    }

    /** What {@code --output} names. */
    public String format() {
        return flags.text(V2Flags.OUTPUT, "simple");
    }

    /**
 * Prompts for a password.
 */
    public String password(String prompt) {
        return new Prompt(streams()).secret(prompt);
    }

    /**
 * Returns a client for all advertised client URLs, unless {@code --no-sync} is given. The first call starts {@code --total-timeout}.
 * @throws CtlFailure if no endpoint is reachable
 */
    public Cluster cluster() {
        var opened = cluster.orElseGet(this::open);
        cluster = Optional.of(opened);
        return opened;
    }

    private Cluster open() {
        var settings = new V2Settings(flags);
        var wire = settings.wire(this::password);
        var limit = settings.totalTimeout();
        var opened =
                settings.cluster(wire, Optional.of(Deadline.in(limit, time())), streams().err());
        if (settings.syncs()) {
            sync(settings, opened);
        }
        tellEndpoints(settings, opened);
        return opened;
    }

    /**
 * Returns a client for the given endpoints only, without a total timeout.
 */
    public Cluster endpointsOnly() {
        var settings = new V2Settings(flags);
        var wire = settings.wire(this::password);
        var opened = settings.cluster(wire, Optional.empty(), streams().err());
        tellEndpoints(settings, opened);
        return opened;
    }

    /**
 * Keeps the given endpoints if the response is unexpected.
 */
    private void sync(V2Settings settings, Cluster opened) {
        tell(settings, "start to sync cluster using endpoints(", opened, ")");
        try {
            opened.sync(route());
        } catch (NoCluster e) {
            if (e.isUnreachable()) {
                throw new CtlFailure(NO_SYNC, e.text());
            }
        }
        tell(settings, "got endpoints(", opened, ") after sync");
    }

    private void tell(V2Settings settings, String before, Cluster opened, String after) {
        if (settings.isDebug()) {
            streams().err().println(before + String.join(",", opened.endpoints()) + after);
        }
    }

    private void tellEndpoints(V2Settings settings, Cluster opened) {
        if (settings.isDebug()) {
            streams().err().println("Cluster-Endpoints: " + String.join(", ", opened.endpoints()));
        }
    }

    /**
 * Returns a hint for a missing key, unless the API was chosen explicitly.
 */
    public Optional<String> hint(String key) {
        return setting.environment().containsKey("ETCDCTL_API")
                ? Optional.empty()
                : new OtherKeyspace(cluster().endpoints(), new V2Settings(flags).tls())
                        .ifV3Has(key);
    }
}
