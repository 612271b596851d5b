package turtlelab.etcdctl.v3.lease;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import java.io.PrintStream;
import turtlelab.api.CampaignRequest;
import turtlelab.api.ElectionGrpc;
import turtlelab.api.LeaderRequest;
import turtlelab.api.RangeResponse;
import turtlelab.common.base.Clock;
import turtlelab.etcdctl.client.GrpcCallException;
import turtlelab.etcdctl.client.GrpcClusterFactory;
import turtlelab.etcdctl.display.Display;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.flag.ParsedFlags;
import turtlelab.etcdctl.process.GracefulExit;
import turtlelab.etcdctl.v3.CtlErrors;

/** {@code elect}: campaigns and holds the leadership, or observes the leader. */
public final class ElectCommand {

    private static final long TTL_SECONDS = 60;

    private final GrpcClusterFactory clusterFactory;
    private final Display display;
    private final Clock time;

    public ElectCommand(GrpcClusterFactory clusterFactory, Display display, Clock time) {
        this.clusterFactory = clusterFactory;
        this.display = display;
        this.time = time;
    }

    public void run(ParsedFlags flags, PrintStream err) throws GrpcCallException, InterruptedException {
        var args = flags.args();
        if (args.isEmpty() || args.size() > 2) {
            throw CtlErrors.badArguments("elect takes one election name argument and an optional proposal argument");
        }
        boolean listens = flags.isOn("listen");
        if (listens && args.size() > 1) {
            throw CtlErrors.badArguments("proposal given but -l is set");
        }
        if (!listens && args.size() < 2) {
            throw CtlErrors.badArguments("no proposal argument but -l not set");
        }
        var name = ByteString.copyFromUtf8(args.getFirst());
        GracefulExit.run(err, () -> {
            if (listens) {
                observe(name);
            } else {
                campaign(name, ByteString.copyFromUtf8(args.get(1)));
            }
        });
    }

    private void campaign(ByteString name, ByteString proposal) throws GrpcCallException, InterruptedException {
        for (boolean isDone = false; !isDone; ) {
            try (var session = CtlSession.open(clusterFactory::withTimeout, time, TTL_SECONDS)) {
                isDone = campaignAndHold(session, name, proposal);
            }
        }
    }

    /** Returns false if it must be retried with a new session. */
    private boolean campaignAndHold(CtlSession session, ByteString name, ByteString proposal) throws GrpcCallException {
        var request = CampaignRequest.newBuilder()
                .setName(name)
                .setLease(session.lease())
                .setValue(proposal)
                .build();
        var won = SessionCalls.call(
                clusterFactory, channel -> ElectionGrpc.newBlockingStub(channel).campaign(request));
        if (won.isEmpty()) {
            return false;
        }
        display.get(SessionCalls.get(clusterFactory, won.get().getLeader().getKey()));
        SessionCalls.hold(session, "Error: elect: session expired");
        return true;
    }

    /** Prints each leader from now on, failing over between members. */
    private void observe(ByteString name) throws GrpcCallException {
        var request = LeaderRequest.newBuilder().setName(name).build();
        while (true) {
            try {
                if (SessionCalls.call(clusterFactory, channel -> show(channel, request))
                        .isPresent()) {
                    throw new CtlException(CtlErrors.FAILED, "Error: elect: observer lost");
                }
            } catch (CtlException e) {
                if (e.text().endsWith("context canceled")) {
                    return;
                }
                throw e;
            }
        }
    }

    private boolean show(Channel channel, LeaderRequest request) {
        var leaders = ElectionGrpc.newBlockingStub(channel).observe(request);
        while (leaders.hasNext()) {
            var leader = leaders.next();
            var pair = RangeResponse.newBuilder().setHeader(leader.getHeader());
            display.get(pair.addKvs(leader.getKv()).build());
        }
        return true;
    }
}
