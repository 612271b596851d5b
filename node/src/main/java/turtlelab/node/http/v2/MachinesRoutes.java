package turtlelab.node.http.v2;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.util.stream.Collectors;
import turtlelab.node.base.MemberId;
import turtlelab.node.http.v2.wire.HttpResource;
import turtlelab.node.http.v2.wire.V2Replies;
import turtlelab.node.member.MemberService;

/** The {@code /v2/machines} route: the client URLs of all members, for legacy clients. */
final class MachinesRoutes {
    private final MemberId self;
    private final MemberService members;

    MachinesRoutes(MemberId self, MemberService members) {
        this.self = self;
        this.members = members;
    }

    void register(RoutesConfig routes) {
        HttpResource.of("/v2/machines", "GET", "HEAD").register(routes, this::list);
    }

    private void list(Context ctx) {
        if (members.list().find(self).isEmpty()) {
            V2Replies.message(ctx, 503, MembersRoutes.NOT_JOINED);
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
