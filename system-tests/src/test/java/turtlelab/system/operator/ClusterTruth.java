package turtlelab.system.operator;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import turtlelab.common.base.InParallel;
import turtlelab.common.base.Json;

/**
 * The state of a lab according to the process table and the real etcdctl. It uses none of labctl's code.
 *
 * @param pids the process of each running node, by the node's number
 * @param answers what each node that has a leader says
 * @param corrupt the voters that know a leader and refuse clients because their data differs
 */
record ClusterTruth(Map<Integer, Long> pids, Map<Integer, Answer> answers, Set<Integer> corrupt) {
    /** An entry of a member list. Its node is 0 if no node has its peer URL. */
    record Member(String id, int node, boolean isLearner, boolean hasStarted) {}

    /** What a voter says. It serves if a linearizable read succeeds and there is no alarm. */
    record Answer(String id, String leader, boolean serves, boolean advertisesItsUrl, Set<Member> members) {}

    static ClusterTruth of(OperatedLab lab) throws InterruptedException {
        var pids = new TreeMap<Integer, Long>();
        lab.findProcesses().forEach((home, process) -> {
            if (home.matches("turtle\\d")) {
                pids.put(Integer.parseInt(home.substring("turtle".length())), process.pid());
            }
        });
        var answers = new ConcurrentSkipListMap<Integer, Answer>();
        var corrupt = new ConcurrentSkipListSet<Integer>();
        InParallel.forEach(List.copyOf(pids.keySet()), node -> {
            var status = Json.read(lab.etcdctl(node, "endpoint status -w json").out())
                    .at("/0/Status");
            if (!status.has("leader") || status.path("isLearner").asBoolean()) {
                return;
            }
            var read = lab.etcdctl(node, "get anything");
            if (read.succeeded()) {
                answers.put(node, ask(lab, node, status));
            } else if (read.err().contains("etcdserver: corrupt cluster")) {
                corrupt.add(node);
            }
        });
        return new ClusterTruth(pids, answers, corrupt);
    }

    private static Answer ask(OperatedLab lab, int node, JsonNode status) {
        var id = hex(status.at("/header/member_id"));
        boolean advertisesItsUrl = false;
        var members = new HashSet<Member>();
        for (var member :
                Json.read(lab.etcdctl(node, "member list -w json").out()).path("members")) {
            if (hex(member.path("ID")).equals(id)) {
                advertisesItsUrl = member.at("/clientURLs/0").asText().equals(lab.clientUrl(node));
            }
            members.add(new Member(
                    hex(member.path("ID")),
                    lab.nodeAt(member.at("/peerURLs/0").asText()),
                    member.path("isLearner").asBoolean(),
                    member.has("name")));
        }
        return new Answer(id, hex(status.path("leader")), !status.has("errors"), advertisesItsUrl, members);
    }

    private static String hex(JsonNode id) {
        return id.bigIntegerValue().toString(16);
    }

    /** The member list on which all that answer agree, each as a different member of it; otherwise empty. */
    Set<Member> members() {
        var lists = answers.values().stream().map(Answer::members).distinct().toList();
        long ids = answers.values().stream().map(Answer::id).distinct().count();
        return lists.size() == 1 && ids == answers.size() ? lists.getFirst() : Set.of();
    }

    /**
     * The node that those that answer name as their leader. It has confirmed their reads, even if it answers no client.
     */
    Optional<Integer> findLeader() {
        return members().stream()
                .filter(member ->
                        answers.values().stream().anyMatch(it -> it.leader().equals(member.id())))
                .map(Member::node)
                .filter(node -> node != 0) // its peer URL is wrong
                .findFirst();
    }

    long countVoters() {
        return members().stream().filter(it -> !it.isLearner()).count();
    }

    /** Whether all voters serve, and all learners run. etcdctl can tell no more about a learner. */
    boolean isHealthy() {
        return !answers.isEmpty()
                && countVoters() == answers.size()
                && answers.values().stream().allMatch(Answer::serves)
                && members().stream()
                        .noneMatch(it -> it.isLearner() && !(it.hasStarted() && pids.containsKey(it.node())));
    }

    /** Whether, besides, every running node is a voter that is listed at its own URLs. */
    boolean isFlawless() {
        return isHealthy() && answers.size() == pids.size() && hasCorrectUrls();
    }

    boolean hasCorrectUrls() {
        return answers.values().stream().allMatch(Answer::advertisesItsUrl)
                && answers.entrySet().stream()
                        .allMatch(it ->
                                members().contains(new Member(it.getValue().id(), it.getKey(), false, true)));
    }
}
