package turtlelab.node.http.v2.auth;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import turtlelab.node.auth.PasswordHasher;
import turtlelab.node.auth.V2Authorizer;
import turtlelab.node.http.GoHttpErrors;
import turtlelab.node.http.v2.wire.GoEscapes;
import turtlelab.node.http.v2.wire.HttpResource;
import turtlelab.node.http.v2.wire.V2Callers;
import turtlelab.node.http.v2.wire.V2Replies;
import turtlelab.node.listener.http.BodyReader;
import turtlelab.node.replica.Replica;
import turtlelab.node.state.v2.V2Path;
import turtlelab.node.state.v2.auth.V2AuthCommand;
import turtlelab.node.state.v2.auth.V2AuthView;
import turtlelab.node.state.v2.auth.V2Permissions;
import turtlelab.node.state.v2.auth.V2Role;

/** The {@code /v2/auth} routes. They require root once auth is enabled. */
public final class AuthRoutes {
    private static final String PREFIX = "/v2/auth";
    private static final int MAX_BODY = 1 << 20;
    private static final String[] ALL = {"GET", "PUT", "DELETE"};

    private final Replica replica;
    private final V2Authorizer guard;
    private final PasswordHasher passwordHasher;
    private final V2AuthProposer proposer;

    public AuthRoutes(Replica replica, V2Authorizer guard, PasswordHasher passwordHasher) {
        this.replica = replica;
        this.guard = guard;
        this.passwordHasher = passwordHasher;
        this.proposer = new V2AuthProposer(replica);
    }

    /** A handler for one user or role. */
    private interface ItemHandler {
        void handle(Context ctx, String name) throws Exception;
    }

    public void register(RoutesConfig routes) {
        HttpResource.of(PREFIX + "/enable", ALL).register(routes, this::enable);
        collection(routes, "/users", ctx -> ok(ctx, AuthJson.users(accounts())), this::user);
        collection(routes, "/roles", this::roles, this::role);
    }

    /** Registers a collection and its elements, with and without a trailing slash. */
    private void collection(RoutesConfig routes, String path, Handler list, ItemHandler item) {
        HttpResource.of(PREFIX + path, "GET").register(routes, forRoot(list));
        HttpResource.anyMethod(PREFIX + path + "/*").register(routes, ctx -> {
            var names = names(ctx);
            if (names.length == 1) {
                only(ctx, forRoot(list), "GET");
            } else if (names.length == 2) {
                only(ctx, forRoot(each -> item.handle(each, names[1])), ALL);
            } else {
                V2Replies.message(ctx, 400, "Invalid path");
            }
        });
    }

    private static String[] names(Context ctx) {
        var path = GoEscapes.decodePath(ctx.req().getRequestURI());
        return V2Path.names(V2Path.clean(path.substring(PREFIX.length())));
    }

    private static void only(Context ctx, Handler handler, String... methods) throws Exception {
        if (List.of(methods).contains(ctx.req().getMethod())) {
            handler.handle(ctx);
        } else {
            GoHttpErrors.methodNotAllowed(ctx, String.join(",", methods));
        }
    }

    private Handler forRoot(Handler handler) {
        return ctx -> {
            if (isRoot(ctx)) {
                ctx.header(V2Replies.CLUSTER_ID, replica.clusterId().hex());
                handler.handle(ctx);
            } else {
                V2Replies.unauthorized(ctx);
            }
        };
    }

    private boolean isRoot(Context ctx) throws InterruptedException {
        return guard.isRoot(V2Callers.of(ctx));
    }

    private void enable(Context ctx) throws InterruptedException {
        if (ctx.req().getRequestURI().endsWith("/")) {
            GoHttpErrors.notFound(ctx);
            return;
        }
        if (!ctx.req().getMethod().equals("GET") && !isRoot(ctx)) {
            V2Replies.unauthorized(ctx);
            return;
        }
        ctx.header(V2Replies.CLUSTER_ID, replica.clusterId().hex());
        switch (ctx.req().getMethod()) {
            case "PUT" -> proposer.propose(ctx, new V2AuthCommand.Enable());
            case "DELETE" -> proposer.propose(ctx, new V2AuthCommand.Disable());
            default -> ok(ctx, AuthJson.enabled(accounts().enabled()));
        }
    }

    private void roles(Context ctx) {
        var roles = new TreeMap<String, V2Role>(V2Path.ORDER);
        roles.putAll(accounts().roles());
        accounts().role(V2Role.ROOT).ifPresent(root -> roles.put(root.name(), root));
        ok(ctx, AuthJson.roles(roles.values()));
    }

    private void role(Context ctx, String name) throws IOException, InterruptedException {
        switch (ctx.req().getMethod()) {
            case "PUT" -> putRole(ctx, name);
            case "DELETE" -> proposer.propose(ctx, new V2AuthCommand.DeleteRole(name));
            default ->
                accounts().role(name).ifPresentOrElse(role -> ok(ctx, AuthJson.of(role)), () -> noRole(ctx, name));
        }
    }

    private void putRole(Context ctx, String name) throws IOException, InterruptedException {
        try {
            var body = body(ctx);
            var permissions = body.permissions("permissions");
            var grant = body.permissions("grant");
            var revoke = body.permissions("revoke");
            if (!body.text("role").equals(name)) {
                badRequest(ctx, "Role JSON name does not match the name in the URL");
            } else if (isEmpty(grant) && isEmpty(revoke)) {
                var given = permissions == null ? V2Permissions.NONE : permissions;
                var role = new V2Role(name, given, grant, revoke);
                proposer.propose(ctx, new V2AuthCommand.CreateRole(role));
            } else if (!isEmpty(permissions)) {
                badRequest(ctx, "Role JSON contains both permissions and grant/revoke");
            } else {
                proposer.propose(ctx, new V2AuthCommand.ChangeRole(name, grant, revoke));
            }
        } catch (AuthBody.InvalidException _) {
            badRequest(ctx, "Invalid JSON in request body.");
        }
    }

    private void user(Context ctx, String name) throws IOException, InterruptedException {
        switch (ctx.req().getMethod()) {
            case "PUT" -> putUser(ctx, name);
            case "DELETE" -> proposer.propose(ctx, new V2AuthCommand.DeleteUser(name));
            default -> getUser(ctx, name);
        }
    }

    private void getUser(Context ctx, String name) {
        var known = accounts();
        var user = known.user(name);
        if (user.isEmpty()) {
            V2Replies.message(ctx, 404, "auth: User " + name + " does not exist.");
            return;
        }
        var roles = new ArrayList<V2Role>();
        for (var each : user.get().effectiveRoles()) {
            var role = known.role(each);
            if (role.isEmpty()) {
                noRole(ctx, each);
                return;
            }
            roles.add(role.get());
        }
        ok(ctx, AuthJson.of(user.get(), roles));
    }

    private void putUser(Context ctx, String name) throws IOException, InterruptedException {
        try {
            var body = body(ctx);
            var password = body.text("password");
            var roles = body.texts("roles");
            var grant = orEmpty(body.texts("grant"));
            var revoke = orEmpty(body.texts("revoke"));
            boolean granting = !grant.isEmpty() || !revoke.isEmpty();
            if (!body.text("user").equals(name)) {
                badRequest(ctx, "User JSON name does not match the name in the URL");
            } else if (granting && !orEmpty(roles).isEmpty()) {
                badRequest(ctx, "User JSON contains both roles and grant/revoke");
            } else {
                var hash = password.isEmpty() ? null : passwordHasher.hash(password);
                if (granting) {
                    proposer.propose(ctx, new V2AuthCommand.ChangeUser(name, hash, grant, revoke));
                } else if (roles == null) {
                    proposer.propose(ctx, new V2AuthCommand.PutUser(name, hash));
                } else if (roles.isEmpty()) {
                    proposer.putWithEmptyRoles(ctx, new V2AuthCommand.PutUser(name, hash));
                } else {
                    proposer.propose(ctx, new V2AuthCommand.CreateUser(name, hash, roles));
                }
            }
        } catch (AuthBody.InvalidException _) {
            badRequest(ctx, "Invalid JSON in request body.");
        }
    }

    private V2AuthView accounts() {
        return replica.state().v2Auth();
    }

    private static void noRole(Context ctx, String name) {
        V2Replies.message(ctx, 404, "auth: Role " + name + " does not exist.");
    }

    private static void badRequest(Context ctx, String why) {
        V2Replies.message(ctx, 400, why);
    }

    private static void ok(Context ctx, String json) {
        V2Replies.json(ctx, 200, json);
    }

    private static boolean isEmpty(@Nullable V2Permissions permissions) {
        return permissions == null || permissions.isEmpty();
    }

    private static List<String> orEmpty(@Nullable List<String> texts) {
        return texts == null ? List.of() : texts;
    }

    private static AuthBody body(Context ctx) throws IOException, AuthBody.InvalidException {
        return AuthBody.read(BodyReader.read(ctx, MAX_BODY));
    }
}
