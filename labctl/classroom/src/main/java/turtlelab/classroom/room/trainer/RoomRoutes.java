package turtlelab.classroom.room.trainer;

import com.fasterxml.jackson.databind.JsonNode;
import io.javalin.http.Context;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import turtlelab.classroom.room.message.RoomAddress;
import turtlelab.classroom.room.message.RoomJson;
import turtlelab.classroom.room.message.RoomTransport;
import turtlelab.classroom.room.message.SeatMessage;
import turtlelab.classroom.room.message.TrainerNotice;
import turtlelab.classroom.room.roster.RoomRoster;
import turtlelab.classroom.web.WebException;
import turtlelab.classroom.web.WebRoutes;
import turtlelab.classroom.web.WebToken;
import turtlelab.common.base.DebugLog;
import turtlelab.common.base.Json;

/**
 * The room's routes: seats send messages, and the trainer's page and labctl send commands. Even
 * reading the roster needs authorization, since participants on a shared machine reach loopback too.
 *
 * @param key the token of the trainer's labctl
 * @param used called for each successful request
 */
record RoomRoutes(RoomRoster roster, WebToken key, Runnable used) {
    static final String TERMINAL = "/terminal/";

    /** These requests change nothing, or are repeated by their sender, so the periodic save is enough for them. */
    private static final Set<Class<?>> NEED_NO_SAVE = Set.of(
            SeatMessage.At.class,
            SeatMessage.Listen.class,
            SeatMessage.Overview.class,
            TrainerCommand.Show.class,
            TrainerCommand.Export.class);

    void register(WebRoutes routes) {
        respond(routes, SeatMessage.Join.class, this::join);
        respond(routes, SeatMessage.Listen.class, this::listen);
        respond(routes, SeatMessage.Overview.class, (_, http) -> roster.overview(WebRoutes.tokenOf(http)));
        accept(routes, SeatMessage.At.class, roster::report);
        accept(routes, SeatMessage.Help.class, roster::help);
        accept(routes, SeatMessage.Leave.class, roster::leave);
        for (var kind : TrainerCommand.KINDS) {
            var name = TrainerCommand.name(kind);
            routes.change("/order/" + name, serve(kind, (body, http) -> execute(kind, body, http)));
            routes.call(
                    TERMINAL + name,
                    2 * SeatMessage.MAX_BYTES,
                    serve(kind, (body, http) -> execute(kind, body, withKey(http))));
        }
    }

    private <M extends SeatMessage> void accept(WebRoutes routes, Class<M> kind, BiConsumer<String, M> to) {
        respond(routes, kind, (message, http) -> {
            to.accept(WebRoutes.tokenOf(http), message);
            return Map.of();
        });
    }

    private <M extends SeatMessage> void respond(
            WebRoutes routes, Class<M> kind, BiFunction<M, Context, Object> respond) {
        routes.call(
                SeatMessage.path(kind),
                SeatMessage.MAX_BYTES,
                serve(kind, (body, http) -> respond.apply(RoomJson.read(body, kind), http)));
    }

    private Object join(SeatMessage.Join join, Context http) {
        return roster.join(caller(http), WebRoutes.tokenOf(http), join);
    }

    private Object listen(SeatMessage.Listen listen, Context http) {
        return new TrainerNotice.Batch(roster.listen(WebRoutes.tokenOf(http), listen)
                .completeOnTimeout(List.of(), RoomTransport.LONG_POLL.toMillis(), TimeUnit.MILLISECONDS)
                .join());
    }

    private Object execute(Class<? extends TrainerCommand> kind, JsonNode body, Context http) {
        var request = http.req();
        var address = new RoomAddress(literal(request.getLocalAddr()), request.getLocalPort());
        return RoomJson.read(body, kind).execute(roster, address.toString());
    }

    private Context withKey(Context http) {
        if (!key.matches(WebRoutes.tokenOf(http))) {
            throw new WebException(401, "this is for the trainer: run it where `room serve` runs");
        }
        return http;
    }

    /** The handler checks the caller's address, since a router may forward outside traffic to a local port. */
    private WebRoutes.JsonHandler serve(Class<?> kind, BiFunction<JsonNode, Context, Object> respond) {
        return (body, http) -> {
            if (!RoomAddress.isLocal(caller(http))) {
                throw new WebException(403, "a room serves its local network only: join that first");
            }
            var json = Json.write(respond.apply(body, http));
            if (!NEED_NO_SAVE.contains(kind)) {
                saveRoster();
            }
            used.run();
            http.contentType("application/json; charset=utf-8").result(json);
        };
    }

    /** A change is stored before it is acknowledged, because a host deletes a seat that the room has forgotten. */
    private void saveRoster() {
        try {
            roster.save();
        } catch (UncheckedIOException e) {
            // A full disk must not end the class. The periodic save warns the trainer of it.
            DebugLog.recordFailure("the roster cannot be stored", e);
        }
    }

    private static InetAddress caller(Context http) {
        return literal(http.req().getRemoteAddr());
    }

    private static InetAddress literal(String numbers) {
        return InetAddress.ofLiteral(numbers);
    }
}
