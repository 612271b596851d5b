package turtlelab.etcdctl.v3;

import io.grpc.Channel;
import java.util.List;
import java.util.stream.Collectors;
import turtlelab.api.ClusterGrpc;
import turtlelab.api.ClusterGrpc.ClusterBlockingStub;
import turtlelab.api.Member;
import turtlelab.api.MemberAddRequest;
import turtlelab.api.MemberAddResponse;
import turtlelab.api.MemberListRequest;
import turtlelab.api.MemberPromoteRequest;
import turtlelab.api.MemberRemoveRequest;
import turtlelab.api.MemberUpdateRequest;
import turtlelab.common.base.StdStreams;
import turtlelab.common.text.GoText;
import turtlelab.etcdctl.client.GrpcCallException;
import turtlelab.etcdctl.client.GrpcCluster;
import turtlelab.etcdctl.context.MemberAddGuard;
import turtlelab.etcdctl.display.Display;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.flag.GoFlagException;
import turtlelab.etcdctl.flag.HexId;
import turtlelab.etcdctl.flag.ParsedFlags;

/** {@code member list|add|remove|update|promote}. */
final class V3MemberCommands {

    /** The exit code of labctl when a guard refuses. */
    private static final int REFUSED = 2;

    private static final String PEER_URLS = "peer-urls";

    private final GrpcCluster cluster;
    private final Display display;
    private final StdStreams streams;

    V3MemberCommands(GrpcCluster cluster, Display display, StdStreams streams) {
        this.cluster = cluster;
        this.display = display;
        this.streams = streams;
    }

    private static ClusterBlockingStub stub(Channel channel) {
        return ClusterGrpc.newBlockingStub(channel);
    }

    void list(ParsedFlags flags) throws GrpcCallException {
        var consistency = flags.text("consistency", "s");
        if (!consistency.matches("[ls]")) {
            throw CtlErrors.badArguments("unknown consistency flag " + GoText.quoted(consistency));
        }
        var request = MemberListRequest.newBuilder()
                .setLinearizable(consistency.equals("l"))
                .build();
        display.memberList(cluster.read(channel -> stub(channel).memberList(request)));
    }

    void add(ParsedFlags flags, MemberAddGuard guard) throws GrpcCallException, InterruptedException {
        var args = flags.args();
        if (args.isEmpty()) {
            throw CtlErrors.badArguments("member name not provided");
        }
        if (args.size() > 1) {
            throw CtlErrors.badArguments("too many arguments" + hint(args.subList(1, args.size())));
        }
        var request = MemberAddRequest.newBuilder()
                .addAllPeerURLs(peerUrls(flags))
                .setIsLearner(flags.isOn("learner"))
                .build();
        enforce(guard.beforeAdding(cluster.endpoints(), request.getIsLearner()));
        var response = cluster.write(channel -> stub(channel).memberAdd(request));
        display.memberAdd(response);
        if (display.name().equals("simple")) {
            writeBlock(args.getFirst(), request, response);
        }
    }

    private void enforce(MemberAddGuard.Decision decision) {
        decision.refusal().ifPresent(it -> {
            throw new CtlException(REFUSED, "Error: " + it);
        });
        decision.warning().ifPresent(streams.err()::println);
    }

    private static String hint(List<String> args) {
        return args.stream()
                .filter(it -> it.matches("https?://.*"))
                .map(it -> ", did you mean --peer-urls=" + it)
                .collect(Collectors.joining());
    }

    private static List<String> peerUrls(ParsedFlags flags) {
        var urls = flags.text(PEER_URLS, "");
        if (urls.isEmpty()) {
            throw CtlErrors.badArguments("member peer urls not provided");
        }
        return PeerUrlParser.read(urls);
    }

    /** What the new member needs to start, ready for a file or for {@code eval}. */
    private void writeBlock(String name, MemberAddRequest request, MemberAddResponse response) {
        long id = response.getMember().getID();
        var all = response.getMembersList().stream()
                .flatMap(it -> it.getPeerURLsList().stream().map(url -> naming(it, name, id) + "=" + url))
                .collect(Collectors.joining(","));
        var own = String.join(",", request.getPeerURLsList());
        var out = streams.out();
        out.println();
        out.println("ETCD_NAME=" + GoText.quoted(name));
        out.println("ETCD_INITIAL_CLUSTER=" + GoText.quoted(all));
        out.println("ETCD_INITIAL_ADVERTISE_PEER_URLS=" + GoText.quoted(own));
        out.println("ETCD_INITIAL_CLUSTER_STATE=\"existing\"");
    }

    /** Another member that has not started yet has no name: its ID stands for it. */
    private static String naming(Member member, String newName, long newId) {
        if (member.getID() == newId) return newName;
        return member.getName().isEmpty() ? Long.toHexString(member.getID()) : member.getName();
    }

    void remove(ParsedFlags flags) throws GrpcCallException {
        long id = id(flags);
        var request = MemberRemoveRequest.newBuilder().setID(id).build();
        display.memberRemove(id, cluster.write(channel -> stub(channel).memberRemove(request)));
    }

    void update(ParsedFlags flags) throws GrpcCallException {
        long id = id(flags);
        var request = MemberUpdateRequest.newBuilder()
                .setID(id)
                .addAllPeerURLs(peerUrls(flags))
                .build();
        display.memberUpdate(id, cluster.write(channel -> stub(channel).memberUpdate(request)));
    }

    void promote(ParsedFlags flags) throws GrpcCallException {
        long id = id(flags);
        var request = MemberPromoteRequest.newBuilder().setID(id).build();
        display.memberPromote(id, cluster.write(channel -> stub(channel).memberPromote(request)));
    }

    private static long id(ParsedFlags flags) {
        if (flags.args().size() != 1) {
            throw CtlErrors.badArguments("member ID is not provided");
        }
        try {
            return HexId.unsigned(flags.args().getFirst());
        } catch (GoFlagException e) {
            throw CtlErrors.badArguments("bad member ID arg (%s), expecting ID in Hex".formatted(e.getMessage()));
        }
    }
}
