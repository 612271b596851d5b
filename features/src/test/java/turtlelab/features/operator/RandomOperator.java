package turtlelab.features.operator;

import java.io.IOException;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** An operator who makes mistakes, and goes on whether or not a command succeeds. The seed decides the details. */
record RandomOperator(OperatedLab lab, KeyLedger keys, RandomGenerator random) {
    /** People do not wait for a minute when a start hangs. */
    private static final String START = "start --timeout 6";

    /** Causes the mishap. One that needs a cluster does nothing if no node has a leader. */
    void cause(Mishap mishap, ClusterTruth truth) throws IOException, InterruptedException {
        lab.note("# " + mishap);
        int node = pick(lab.nodes());
        int contact = truth.answers().keySet().stream().findFirst().orElse(node);
        switch (mishap) {
            case ADD_WITH_WRONG_URL -> addMember(contact, lab.peerUrl(OperatedLab.MAX_NODES + random.nextInt(1, 99)));
            case ADD_WITHOUT_START -> addMember(contact, lab.peerUrl(lab.nodes().getLast() + 1));
            case REMOVE_MEMBER -> removeMember(node, truth);
            case WIPE_DATA -> replaceData(node, "true");
            case COPY_DATA ->
                replaceData(
                        node,
                        "cp -R .lab/turtle%d/data .lab/turtle%d/"
                                .formatted(node % lab.nodes().size() + 1, node));
            case RESTORE_ONE -> restore(List.of(node), random.nextInt(3) == 0);
            case RESTORE_ALL -> restore(lab.nodes(), random.nextBoolean());
            case ENABLE_AUTH -> enableAuth(contact, truth);
            case FILL_QUOTA -> fillQuota(contact);
            case FORGET_FAULT ->
                lab.labctl("fault add --force %s turtle%d"
                        .formatted(pick(List.of("isolate", "isolate", "pause", "kill")), node));
            case KILL_NODE -> lab.labctl("kill turtle" + node);
            case INTERRUPT_ADD ->
                lab.interrupt("add --timeout 10", pick(List.of("learner added", "starting", ": healthy")));
            case INTERRUPT_REPLACE ->
                lab.interrupt(
                        "replace --timeout 10 turtle" + node,
                        pick(List.of("member removed", "learner added", "wiped", "starting")));
            case REBOOT -> lab.killAll();
        }
    }

    private void addMember(int contact, String url) throws InterruptedException {
        lab.change(contact, "member add newcomer --peer-urls=%s --learner=%b".formatted(url, random.nextInt(3) == 0));
    }

    private void removeMember(int node, ClusterTruth truth) throws InterruptedException {
        var member = truth.members().stream().filter(it -> it.node() == node).findFirst();
        var other = truth.answers().keySet().stream().filter(it -> it != node).findFirst();
        if (member.isPresent() && other.isPresent()) {
            lab.change(other.get(), "member remove " + member.get().id());
        }
    }

    private void replaceData(int node, String fill) throws IOException, InterruptedException {
        keys.noteDamage(node, false);
        lab.labctl("kill turtle" + node);
        lab.shell("rm -rf .lab/turtle%1$d/data; %2$s".formatted(node, fill));
        if (random.nextInt(4) > 0) {
            lab.labctl(START + " turtle" + node);
        }
    }

    /** Restores the first snapshot, with the flags that name the members or, as in most exams, without them. */
    void restore(List<Integer> nodes, boolean withFlags) throws InterruptedException {
        var names = nodes.stream().map(it -> " turtle" + it).collect(Collectors.joining());
        var cluster = lab.nodes().stream()
                .map(it -> "turtle" + it + "=" + lab.peerUrl(it))
                .collect(Collectors.joining(","));
        lab.labctl("kill" + names);
        for (int node : nodes) {
            keys.noteDamage(node, true);
            var flags = " --name turtle%d --initial-cluster %s --initial-advertise-peer-urls %s"
                    .formatted(node, cluster, lab.peerUrl(node));
            lab.restore(node, withFlags ? flags : "");
        }
        lab.labctl(START + names);
    }

    /** Without a leader, etcdctl would wait for ever. */
    private void enableAuth(int contact, ClusterTruth truth) throws InterruptedException {
        if (!truth.answers().isEmpty() && lab.change(contact, "user add root:secret")) {
            lab.change(contact, "auth enable");
            lab.logIn("root:secret");
        }
    }

    private void fillQuota(int contact) {
        var put = "put ballast " + "x".repeat(120_000);
        int count = 0;
        while (count < 100 && lab.etcdctl(contact, put).succeeded()) {
            count++;
        }
        lab.note("# %d large values were written".formatted(count));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
