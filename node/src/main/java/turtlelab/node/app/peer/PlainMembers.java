package turtlelab.node.app.peer;

import java.util.List;
import java.util.Map;
import turtlelab.node.front.plain.PlainReply;
import turtlelab.node.front.plain.PlainRequest;
import turtlelab.node.front.plain.PlainService;
import turtlelab.node.peer.http.PeerRoutes;

/**
 * The listing of members on the peer port without its HTTP server: founders ask each other for it
 * while all of them are starting.
 */
public record PlainMembers(PeerRoutes routes) implements PlainService {
    private static final String PATH = "/members";

    @Override
    public List<String> openings() {
        return List.of("GET " + PATH);
    }

    @Override
    public boolean knows(String method, String path) {
        return method.equals("GET") && path.equals(PATH);
    }

    @Override
    public Answer ask(PlainRequest request) {
        var headers = Map.of(PeerRoutes.CLUSTER_ID, routes.clusterId());
        return new Answer.Ready(
                new PlainReply.Written(200, headers, "application/json", routes.listing()));
    }
}
