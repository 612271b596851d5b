package turtlelab.etcdctl.v3.watch;

import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import turtlelab.common.base.Clock;
import turtlelab.common.base.StdStreams;
import turtlelab.etcdctl.client.GrpcCallException;
import turtlelab.etcdctl.client.GrpcClusterFactory;
import turtlelab.etcdctl.display.Display;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.flag.ParsedFlags;
import turtlelab.etcdctl.v3.CtlErrors;

/** {@code watch}: prints every event until it is interrupted or the cluster cancels it. */
public final class V3WatchCommand {

    private static final int ENDED_BY_CLUSTER = 5;

    private final GrpcClusterFactory clusterFactory;
    private final Display display;
    private final StdStreams streams;
    private final Clock time;

    public V3WatchCommand(GrpcClusterFactory clusterFactory, Display display, StdStreams streams, Clock time) {
        this.clusterFactory = clusterFactory;
        this.display = display;
        this.streams = streams;
        this.time = time;
    }

    /**
     * Watches.
     *
     * @param rest the separator {@code --} and the command behind it; empty without one
     */
    public void run(ParsedFlags flags, List<String> rest, Map<String, String> environment)
            throws GrpcCallException, InterruptedException {
        WatchLine.keysOf(environment);
        if (flags.isOn("interactive")) {
            new InteractiveWatch(this::open, streams, environment).run();
        }
        var line = WatchLine.of(flags, rest, environment);
        try {
            open(line).run();
        } catch (WatchLine.InvalidWatchException e) {
            throw CtlErrors.badArguments(String.valueOf(e.getMessage()));
        }
        throw new CtlException(ENDED_BY_CLUSTER, "Error: watch is canceled by the server");
    }

    private final ReentrantLock terminal = new ReentrantLock();

    private ResumingWatch open(WatchLine line) throws WatchLine.InvalidWatchException {
        var printer = new WatchPrinter(display, streams, terminal, line.command());
        return new ResumingWatch(clusterFactory, time, line.options(), printer);
    }
}
