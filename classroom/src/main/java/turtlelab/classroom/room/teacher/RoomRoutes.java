package turtlelab.classroom.room.teacher;

import com.fasterxml.jackson.databind.JsonNode;
import io.javalin.http.Context;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import turtlelab.classroom.room.message.Carrier;
import turtlelab.classroom.room.message.Message;
import turtlelab.classroom.room.message.Notice;
import turtlelab.classroom.room.message.RoomAddress;
import turtlelab.classroom.room.message.Wire;
import turtlelab.classroom.room.roll.Roll;
import turtlelab.classroom.web.Refusal;
import turtlelab.classroom.web.Routes;
import turtlelab.classroom.web.Token;
import turtlelab.join.base.Json;

/**
 * The room's routes: seats send messages, and the teacher's page and labctl send commands. Even reading the roster needs authorization, since learners on a shared machine reach loopback too.
 * @param key the token of the teacher's labctl
 * @param used called for each successful request
 */
record RoomRoutes(Roll roll, Token key, Runnable used) {
    static final String TERMINAL = "/terminal/";

    void enterIn(Routes routes) {
        answer(routes, Message.Join.class, this::join);
        answer(routes, Message.Listen.class, this::listen);
        take(routes, Message.At.class, roll::at);
        take(routes, Message.Help.class, roll::help);
        take(routes, Message.Leave.class, roll::leave);
        for (var kind : Order.KINDS) {
            var name = Order.name(kind);
            routes.change("/order/" + name, local((body, http) -> order(kind, body, http)));
            routes.call(
                    TERMINAL + name,
                    2 * Message.MOST_BYTES,
                    local((body, http) -> order(kind, body, withKey(http))));
        }
    }

    private <M extends Message> void take(Routes routes, Class<M> kind, BiConsumer<String, M> to) {
        answer(
                routes,
                kind,
                (message, http) -> {
                    to.accept(token(http), message);
                    return Map.of();
                });
    }

    private <M extends Message> void answer(
            Routes routes, Class<M> kind, BiFunction<M, Context, Object> answer) {
        routes.call(
                Message.path(kind),
                Message.MOST_BYTES,
                local((body, http) -> answer.apply(Wire.read(body, kind), http)));
    }

    private Object join(Message.Join join, Context http) {
        return roll.join(caller(http), token(http), join);
    }

    private Object listen(Message.Listen listen, Context http) {
        return new Notice.Batch(
                roll.listen(token(http), listen)
                        .completeOnTimeout(
                                List.of(), Carrier.LONG_POLL.toMillis(), TimeUnit.MILLISECONDS)
                        .join());
    }

    private Object order(Class<? extends Order> kind, JsonNode body, Context http) {
        var request = http.req();
        var address = new RoomAddress(literal(request.getLocalAddr()), request.getLocalPort());
        return Wire.read(body, kind).carryOut(roll, address.toString());
    }

    private Context withKey(Context http) {
        if (!key.is(token(http))) {
            throw new Refusal(401, "this is for the teacher: run it where `room serve` runs");
        }
        return http;
    }

    /**
 * Checks the caller's address, since a router may forward outside traffic to a local port.
 */
    private Routes.Change local(BiFunction<JsonNode, Context, Object> answer) {
        return (body, http) -> {
            if (!RoomAddress.isLocal(caller(http))) {
                throw new Refusal(403, "a room serves its local network only: join that first");
            }
            var json = Json.write(answer.apply(body, http));
            used.run();
            http.contentType("application/json; charset=utf-8").result(json);
        };
    }

    private static InetAddress caller(Context http) {
        return literal(http.req().getRemoteAddr());
    }

    private static InetAddress literal(String numbers) {
        return InetAddress.ofLiteral(numbers);
    }

    private static String token(Context http) {
        var header = Objects.requireNonNullElse(http.header("Authorization"), "");
        return header.replaceFirst("^Bearer ?", "");
    }
}
