package turtlelab.etcdctl.v2.auth;

import java.io.PrintStream;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.common.base.LightJson;
import turtlelab.common.text.GoText;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.flag.ParsedFlags;
import turtlelab.etcdctl.v2.client.V2Invocation;

/** {@code role add|get|list|remove|grant|revoke}. */
public final class V2RoleCommands {

    private static final String ROLES = "roles";
    private static final String READ = "read";
    private static final String WRITE = "write";

    private final V2Invocation v2Invocation;
    private final V2AuthClient api;
    private final PrintStream out;

    public V2RoleCommands(V2Invocation v2Invocation) {
        this.v2Invocation = v2Invocation;
        this.api = new V2AuthClient(v2Invocation);
        this.out = v2Invocation.streams().out();
    }

    public void list() {
        V2AuthCommands.refuseArguments(v2Invocation);
        api.get(ROLES).at(ROLES).items().forEach(it -> out.println(it.at("role").text()));
    }

    public void get() {
        var role = api.get(resource(name()));
        var kv = role.at("permissions").at("kv");
        out.println("Role: " + role.at("role").text());
        out.println("KV Read:");
        listPaths(kv.at(READ));
        out.println("KV Write:");
        listPaths(kv.at(WRITE));
    }

    private void listPaths(LightJson paths) {
        paths.texts().forEach(it -> out.println("\t" + it));
    }

    public void add() {
        var name = name();
        if (api.exists(resource(name))) {
            throw failed("Role " + name + " already exists");
        }
        api.put(resource(name), "{%s}".formatted(role(name)));
        out.println("Role " + name + " created");
    }

    public void remove() {
        var name = name();
        api.delete(resource(name));
        out.println("Role " + name + " removed");
    }

    public void grant() {
        change("grant");
    }

    public void revoke() {
        change("revoke");
    }

    private void change(String how) {
        var path = GoText.json(path());
        var permissions = permissions().stream()
                .map(it -> "\"%s\":[%s]".formatted(it, path))
                .collect(Collectors.joining(","));
        var name = name();
        api.get(resource(name)); // a missing role must fail with the GET's error message
        var json = "{%s,\"%s\":{\"kv\":{%s}}}".formatted(role(name), how, permissions);
        api.put(resource(name), json);
        out.println("Role " + name + " updated");
    }

    private String path() {
        var path = v2Invocation.flags().text("path", "");
        if (path.isEmpty()) {
            throw failed("No path specified; please use `--path`");
        }
        var canonical = V2KeyPaths.canonical(path);
        if (!canonical.equals(path)) {
            throw failed("Not canonical path; please use `--path=" + canonical + "`");
        }
        return path;
    }

    private List<String> permissions() {
        ParsedFlags flags = v2Invocation.flags();
        boolean both = flags.isOn("readwrite") || flags.isOn("rw");
        if (Stream.of(flags.isOn(READ), flags.isOn(WRITE), both)
                        .filter(it -> it)
                        .count()
                != 1) {
            throw failed("Please specify exactly one of --read, --write or --readwrite");
        }
        return both ? List.of(READ, WRITE) : List.of(flags.isOn(READ) ? READ : WRITE);
    }

    private static String role(String name) {
        return "\"role\":" + GoText.json(name);
    }

    private static String resource(String name) {
        return V2AuthClient.resource(ROLES, name);
    }

    private String name() {
        if (v2Invocation.args().size() != 1) {
            throw failed("Please provide a role name");
        }
        return v2Invocation.args().getFirst();
    }

    private static CtlException failed(String why) {
        return new CtlException(V2AuthClient.FAILED, why);
    }
}
