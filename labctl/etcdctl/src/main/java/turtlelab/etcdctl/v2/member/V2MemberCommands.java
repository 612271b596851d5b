package turtlelab.etcdctl.v2.member;

import java.io.PrintStream;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import turtlelab.common.base.LightJson;
import turtlelab.common.text.GoText;
import turtlelab.etcdctl.client.V2MemberInfo;
import turtlelab.etcdctl.context.MemberAddGuard;
import turtlelab.etcdctl.flag.CtlException;
import turtlelab.etcdctl.http.V2HttpRequest;
import turtlelab.etcdctl.http.V2Reply;
import turtlelab.etcdctl.v2.client.V2ClusterClient;
import turtlelab.etcdctl.v2.client.V2Invocation;
import turtlelab.etcdctl.v2.client.V2UnavailableException;

/** {@code member list|add|remove|update} in the v2 forms. */
public final class V2MemberCommands {

    private static final int FAILED = 1;
    private static final int CREATED = 201;
    private static final int NO_CONTENT = 204;
    private static final int GONE = 410;

    private final V2Invocation v2Invocation;
    private final PrintStream out;

    public V2MemberCommands(V2Invocation v2Invocation) {
        this.v2Invocation = v2Invocation;
        this.out = v2Invocation.streams().out();
    }

    public void list() {
        if (!v2Invocation.args().isEmpty()) {
            throw new CtlException(FAILED, "No arguments accepted");
        }
        try {
            var members = v2Invocation.cluster().members();
            var leader = leader();
            members.forEach(it -> out.println(line(it, leader)));
        } catch (V2UnavailableException e) {
            throw new CtlException(FAILED, e.summary());
        }
    }

    private String leader() throws V2UnavailableException {
        try {
            var reply = v2Invocation.cluster().send(V2HttpRequest.get("/v2/members/leader"));
            return LightJson.parse(reply.body()).map(it -> it.at("id").text()).orElse("");
        } catch (V2UnavailableException e) {
            throw new CtlException(FAILED, "Failed to get leader:  " + e.summary());
        }
    }

    private static String line(V2MemberInfo member, String leader) {
        var peers = String.join(",", member.peerUrls());
        if (!member.isStarted()) {
            return member.id() + "[unstarted]: peerURLs=" + peers;
        }
        return "%s: name=%s peerURLs=%s clientURLs=%s isLeader=%s"
                .formatted(
                        member.id(),
                        member.name(),
                        peers,
                        String.join(",", member.clientUrls()),
                        member.id().equals(leader));
    }

    public void add() throws InterruptedException {
        var args = v2Invocation.args();
        if (args.size() != 2) {
            throw new CtlException(FAILED, "Provide a name and a single member peerURL");
        }
        var cluster = v2Invocation.cluster();
        var name = args.getFirst();
        var json = peerUrls(List.of(args.getLast()));
        enforce(v2Invocation.guard().beforeAdding(cluster.endpoints(), false));
        try {
            var reply = cluster.send(V2HttpRequest.json(V2HttpRequest.Method.POST, "/v2/members", json));
            if (reply.status() != CREATED) {
                throw refused(reply);
            }
            var added =
                    LightJson.parse(reply.body()).map(V2ClusterClient::member).orElseThrow(() -> noJson(reply));
            out.printf("Added member named %s with ID %s to cluster%n", name, added.id());
            writeBlock(name, added.id(), cluster.members());
        } catch (V2UnavailableException e) {
            throw new CtlException(FAILED, e.summary());
        }
    }

    private void enforce(MemberAddGuard.Decision decision) {
        decision.refusal().ifPresent(it -> {
            throw new CtlException(FAILED, it);
        });
        decision.warning().ifPresent(v2Invocation.streams().err()::println);
    }

    private void writeBlock(String name, String id, List<V2MemberInfo> members) {
        var all = members.stream()
                .flatMap(it -> it.peerUrls().stream().map(url -> naming(it, name, id) + url))
                .collect(Collectors.joining(","));
        out.println();
        out.println("ETCD_NAME=" + GoText.quoted(name));
        out.println("ETCD_INITIAL_CLUSTER=" + GoText.quoted(all));
        out.println("ETCD_INITIAL_CLUSTER_STATE=\"existing\"");
    }

    /** Another member that has not started yet has no name: its ID stands for it. */
    private static String naming(V2MemberInfo member, String newName, String newId) {
        if (member.id().equals(newId)) return newName + "=";
        return (member.isStarted() ? member.name() : member.id()) + "=";
    }

    public void remove() {
        if (v2Invocation.args().size() != 1) {
            throw new CtlException(FAILED, "Provide a single member ID");
        }
        var id = v2Invocation.args().getFirst();
        var cluster = v2Invocation.cluster();
        try {
            find(id);
            var reply = cluster.send(V2HttpRequest.delete("/v2/members/" + id));
            switch (reply.status()) {
                case NO_CONTENT -> out.printf("Removed member %s from cluster%n", id);
                case GONE -> throw new CtlException(FAILED, "Member permanently removed: " + id);
                default -> throw refused(reply);
            }
        } catch (V2UnavailableException e) {
            throw new CtlException(FAILED, "Received an error trying to remove member " + id + ": " + e.summary());
        }
    }

    private void find(String id) throws V2UnavailableException {
        var members = v2Invocation.cluster().members();
        if (members.stream().anyMatch(it -> it.id().equals(id))) {
            return;
        }
        var hint = members.stream()
                .filter(it -> it.name().equals(id))
                .map(V2MemberCommands::useItsId)
                .collect(Collectors.joining());
        throw new CtlException(FAILED, hint + "Couldn't find a member in the cluster with an ID of " + id + ".");
    }

    private static String useItsId(V2MemberInfo member) {
        return """
        Found a member named %s; if this is correct, please use its ID, eg:
        \tetcdctl member remove %s
        """.formatted(member.name(), member.id());
    }

    public void update() {
        var args = v2Invocation.args();
        if (args.size() != 2) {
            throw new CtlException(
                    FAILED,
                    "Provide an ID and a list of comma separated peerURL"
                            + " (0xabcd http://example.com,http://example1.com)");
        }
        var id = args.getFirst();
        var json = peerUrls(Arrays.asList(args.getLast().split(",")));
        try {
            var reply = v2Invocation
                    .cluster()
                    .send(V2HttpRequest.json(V2HttpRequest.Method.PUT, "/v2/members/" + id, json));
            if (reply.status() != NO_CONTENT) {
                throw refused(reply);
            }
            out.printf("Updated member with ID %s in cluster%n", id);
        } catch (V2UnavailableException e) {
            throw new CtlException(FAILED, e.summary());
        }
    }

    private CtlException refused(V2Reply reply) {
        var message =
                LightJson.parse(reply.body()).map(it -> it.at("message").text()).orElse("");
        return message.isEmpty()
                ? new CtlException(FAILED, "unexpected status code " + reply.status())
                : new CtlException(FAILED, message);
    }

    private CtlException noJson(V2Reply reply) {
        return new CtlException(FAILED, v2Invocation.cluster().explainNoJson(reply));
    }

    private static String peerUrls(List<String> urls) {
        return urls.stream().map(GoText::json).collect(Collectors.joining(",", "{\"peerURLs\":[", "]}"));
    }
}
