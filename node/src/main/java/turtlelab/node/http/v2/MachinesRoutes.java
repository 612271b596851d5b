package turtlelab.node.http.v2;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.stream.Collectors;
import turtlelab.node.base.MemberId;
import turtlelab.node.http.v2.wire.Replies;
import turtlelab.node.http.v2.wire.Resource;
import turtlelab.node.member.Members;

/**
 * The {@code /v2/machines} route: the client URLs of all members, for legacy clients.
 */
final class MachinesRoutes {
    private final MemberId self;
    private final Members members;

    MachinesRoutes(MemberId self, Members members) {
        this.self = self;
        this.members = members;
    }

    void register(RoutesConfig routes) {
        Resource.of("/v2/machines", "GET", "HEAD").register(routes, this::list);
    }

    private void list(Context ctx) {
        if (members.list().find(self).isEmpty()) {
            Replies.message(ctx, 503, MembersRoutes.NOT_JOINED);
            return;
        }
        ctx.contentType("text/plain; charset=utf-8").result(urls());
    }

    private String urls() {
        return members.list().list().stream()
                .flatMap(member -> member.clientUrls().stream())
                .sorted()
                .collect(Collectors.joining(", "));
    }
}
