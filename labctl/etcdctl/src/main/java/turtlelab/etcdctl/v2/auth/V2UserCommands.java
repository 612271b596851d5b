package turtlelab.etcdctl.v2.auth;

import java.io.PrintStream;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import turtlelab.common.text.GoText;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.v2.client.V2Invocation;

/** {@code user add|get|list|remove|grant|revoke|passwd}. */
public final class V2UserCommands {

    private static final String USERS = "users";

    private final V2Invocation v2Invocation;
    private final V2AuthClient api;
    private final PrintStream out;

    public V2UserCommands(V2Invocation v2Invocation) {
        this.v2Invocation = v2Invocation;
        this.api = new V2AuthClient(v2Invocation);
        this.out = v2Invocation.streams().out();
    }

    public void list() {
        V2AuthCommands.refuseArguments(v2Invocation);
        api.get(USERS).at(USERS).items().forEach(it -> out.println(it.at("user").text()));
    }

    public void get() {
        var user = api.get(resource(name()));
        var roles =
                user.at("roles").items().stream().map(it -> " " + it.at("role").text());
        out.println("User: " + user.at("user").text());
        out.println("Roles: " + roles.collect(Collectors.joining()));
    }

    /** Takes {@code NAME:PASSWORD}, or the name alone and prompts for the password. */
    public void add() {
        var given = name();
        int colon = given.indexOf(':');
        var name = colon < 0 ? given : given.substring(0, colon);
        if (name.isEmpty()) {
            throw noName();
        }
        if (api.exists(resource(name))) {
            throw new CtlException(V2AuthClient.FAILED, "User " + name + " already exists");
        }
        var password = colon < 0 ? v2Invocation.password("New password: ") : given.substring(colon + 1);
        putPassword(name, password);
        out.println("User " + name + " created");
    }

    public void passwd() {
        var name = name();
        putPassword(name, v2Invocation.password("New password: "));
        out.println("Password updated");
    }

    private void putPassword(String name, String password) {
        api.put(resource(name), "{%s,\"password\":%s}".formatted(user(name), GoText.json(password)));
    }

    public void remove() {
        var name = name();
        api.delete(resource(name));
        out.println("User " + name + " removed");
    }

    public void grant() {
        change("grant");
    }

    public void revoke() {
        change("revoke");
    }

    private void change(String how) {
        var roles = roles();
        var name = name();
        api.put(resource(name), "{%s,\"%s\":[%s]}".formatted(user(name), how, roles));
        out.println("User " + name + " updated");
    }

    /** What {@code --roles} lists, as JSON. */
    private String roles() {
        var given = v2Invocation.flags().text("roles", "");
        if (given.isEmpty()) {
            throw new CtlException(V2AuthClient.FAILED, "No roles specified; please use `--roles`");
        }
        return Arrays.stream(given.split(",")).map(GoText::json).collect(Collectors.joining(","));
    }

    private static String user(String name) {
        return "\"user\":" + GoText.json(name);
    }

    private static String resource(String name) {
        return V2AuthClient.resource(USERS, name);
    }

    private String name() {
        List<String> args = v2Invocation.args();
        if (args.size() != 1) {
            throw noName();
        }
        return args.getFirst();
    }

    private static CtlException noName() {
        return new CtlException(V2AuthClient.FAILED, "Please provide a username");
    }
}
