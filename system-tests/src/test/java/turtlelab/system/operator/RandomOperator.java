package turtlelab.system.operator;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import turtlelab.common.flags.NodeFlags;

/** An operator who makes mistakes, and goes on whether or not a command succeeds. The seed decides the details. */
record RandomOperator(OperatedLab lab, RepairDrill drill, RandomGenerator random) {
    /** People do not wait for a minute when a start hangs. */
    private static final String START = "start --timeout 6";

    /** Causes the mishap. One that needs a cluster does nothing if no node has a leader. */
    void cause(Mishap mishap, ClusterTruth truth) throws IOException, InterruptedException {
        lab.note("# " + mishap);
        drill.causes.noteApplied(mishap.causes());
        int node = pick(lab.nodes().stream()
                .filter(it -> Files.exists(lab.files(it).settings()))
                .toList());
        int contact = truth.answers().keySet().stream().findFirst().orElse(node);
        switch (mishap) {
            case ADD_WITH_WRONG_URL -> addMember(contact, lab.peerUrl(OperatedLab.MAX_NODES + random.nextInt(1, 99)));
            case ADD_WITHOUT_START -> addMember(contact, lab.peerUrl(lab.nodes().getLast() + 1));
            case REMOVE_MEMBER -> removeMember(node, truth);
            case WIPE_DATA -> replaceData(node, "true");
            case COPY_DATA -> copyData(node % lab.nodes().size() + 1, node);
            case RESTORE_ONE -> restore(List.of(node), random.nextInt(3) == 0);
            case RESTORE_ALL -> restore(lab.nodes(), random.nextBoolean());
            case ENABLE_AUTH -> enableAuth(contact, truth);
            case FILL_QUOTA -> fillQuota(contact);
            case FORGET_FAULT ->
                lab.labctl("fault add --force %s turtle%d"
                        .formatted(pick(List.of("isolate", "isolate", "pause", "kill")), node));
            case KILL_NODE -> lab.labctl("kill turtle" + node);
            case INTERRUPT_ADD -> interruptAdd();
            case INTERRUPT_REPLACE -> interruptReplace(node);
            case REBOOT -> lab.killAll();
            case DAMAGE_ONE -> damage(List.of(node));
            case DAMAGE_ALL -> damage(lab.nodes());
            case INVALIDATE_CERTIFICATE -> invalidate(random.nextInt(4) == 0 ? lab.nodes() : List.of(node));
            case CLOSE_PORT -> closePort(node);
            case MOVE_DATA -> moveData(node);
            case EDIT_SETTING -> editSetting(node);
            case WIPE_ALL -> wipeAll();
            case LOSE_DATABASES -> loseDatabases(random.nextBoolean() ? lab.nodes() : allBut(node));
            case RAISE_QUOTA_WHEN_FULL -> raiseQuotaWhenFull(contact);
            case CLOSE_CLIENT_PORTS ->
                closeClientPorts(
                        random.nextInt(3) == 0
                                ? lab.nodes()
                                : List.of(truth.findLeader().orElse(node)));
            case DENY_ACCESS -> denyAccess(oneOrAll(node));
            case SWAP_TLS_FILES -> swapTlsFiles(oneOrAll(node));
            case CHANGE_VALUE -> changeValue(node, truth);
        }
    }

    private List<Integer> oneOrAll(int node) {
        return random.nextInt(3) == 0 ? lab.nodes() : List.of(node);
    }

    private List<Integer> allBut(int node) {
        return lab.nodes().size() == 1
                ? lab.nodes()
                : lab.nodes().stream().filter(it -> it != node).toList();
    }

    /** A volume that was not mounted. The nodes are not started, since they would rightly found a healthy cluster. */
    void wipeAll() {
        lab.labctl("kill" + namesOf(lab.nodes()));
        lab.note("# the data of all nodes is deleted");
        for (int node : lab.nodes()) {
            lab.files(node).deleteData();
            drill.wipes.noteSpoiled(node);
        }
        drill.keys.noteDiversion();
        drill.statements.noteAllDataGone();
    }

    /** A power cut that loses the databases, and leaves the WALs. */
    void loseDatabases(List<Integer> nodes) throws IOException {
        lab.labctl("stop" + namesOf(nodes));
        for (int node : nodes) {
            lab.note("# the database of turtle%d is deleted".formatted(node));
            Files.deleteIfExists(lab.files(node).data().resolve(lab.databaseName()));
            drill.wipes.noteSpoiled(node);
        }
        drill.keys.noteLostDatabases(nodes);
        drill.noteHiddenFlaw();
        lab.labctl(START + namesOf(nodes));
    }

    void raiseQuotaWhenFull(int contact) {
        fillQuota(contact);
        if (lab.labctl("restart --timeout 20 --set quota-backend-bytes=1G").exitCode() == 0) {
            drill.statements.noteRaisedQuota();
        }
    }

    void closeClientPorts(List<Integer> nodes) {
        if (!Firewall.isAvailable()) {
            lab.note("# This mishap is skipped, since " + Firewall.REQUIREMENT);
            return;
        }
        for (int node : nodes) {
            var url = URI.create(lab.clientUrl(node));
            lab.note("# the port %s is closed".formatted(url.getAuthority()));
            lab.firewall().closePort(url.getHost(), url.getPort(), false);
        }
        drill.noteHiddenFlaw();
    }

    /** What a restore under sudo, or a wrong chmod, leaves behind. */
    void denyAccess(List<Integer> nodes) throws IOException {
        var part = pick(List.of("member", lab.databaseName()));
        boolean changesOwner = random.nextBoolean();
        lab.labctl("stop" + namesOf(nodes));
        for (int node : nodes) {
            lab.denials().deny(lab.files(node).data().resolve(part), changesOwner);
        }
        drill.noteHiddenFlaw();
        lab.labctl(START + namesOf(nodes));
    }

    /** The slips of a rotation by hand: a key of another certificate, another CA file, or two pairs exchanged. */
    void swapTlsFiles(List<Integer> nodes) throws IOException, InterruptedException {
        swapTlsFiles(
                nodes,
                pick(List.of(
                        "cp $n-server.key $n-peer.key",
                        "cp $n-peer.key $n-server.key",
                        "cp ../../certs/client-root.pem ca.pem",
                        "for x in pem key; do mv $n-peer.$x old;"
                                + " mv $n-server.$x $n-peer.$x; mv old $n-server.$x; done")));
    }

    void swapTlsFiles(List<Integer> nodes, String slip) throws IOException, InterruptedException {
        lab.labctl("kill" + namesOf(nodes));
        for (int node : nodes) {
            lab.shell("n=turtle%d; cd .lab/$n/tls; %s".formatted(node, slip));
        }
        drill.noteHiddenFlaw();
        lab.labctl(START + namesOf(nodes));
    }

    /** A flipped bit that no checksum covers. It is left out where no other member would have the right value. */
    private void changeValue(int node, ClusterTruth truth) throws IOException, InterruptedException {
        if (!truth.isFlawless() || truth.answers().size() < 3 || !drill.keys.isDataUntouched()) {
            lab.note("# This mishap is skipped, since it needs three intact members");
            return;
        }
        changeValue(node);
        if (random.nextBoolean()) {
            int other = node % lab.nodes().size() + 1;
            drill.causes.noteApplied(Mishap.WIPE_DATA.causes());
            replaceData(other, "true");
        }
    }

    void changeValue(int node) throws IOException {
        lab.labctl("stop turtle" + node);
        drill.keys.changeValue(node);
        drill.noteDamage(node);
        lab.labctl("start turtle" + node);
    }

    private void interruptAdd() throws IOException, InterruptedException {
        lab.interrupt("add --timeout 10", pick(List.of("learner added", "starting", ": healthy")));
    }

    private void interruptReplace(int node) throws IOException, InterruptedException {
        var output = lab.interrupt(
                "replace --timeout 10 turtle" + node,
                pick(List.of("member removed", "learner added", "wiped", "starting")));
        if (output.contains("member removed")) {
            drill.wipes.noteSpoiled(node);
        }
    }

    private void damage(List<Integer> nodes) throws IOException {
        lab.labctl(pick(List.of("stop", "kill")) + namesOf(nodes));
        for (int node : nodes) {
            var damage = pick(List.of(FileDamage.values()));
            double choice = random.nextDouble();
            double position = random.nextDouble();
            // Locks and the preallocated next segment hold no data.
            var files = lab.files(node).listDataFiles().stream()
                    .filter(it -> !it.toString().matches(".*(/lock|\\.tmp)"))
                    .toList();
            if (!files.isEmpty()) {
                var file = files.get((int) (choice * files.size()));
                lab.note("# %s %s at %.2f of its used part".formatted(damage, file, position));
                damage.apply(file, position);
                drill.noteDamage(node);
            }
        }
        startOrForget(nodes);
    }

    private void invalidate(List<Integer> nodes) {
        // A peer certificate for another host is left out, because etcd would look that host up in DNS.
        var flaw = pick(List.of(
                "peer --as expired",
                "peer --as other-authority",
                "server --as expired",
                "server --as other-authority",
                "server --as other-host"));
        nodes.forEach(it -> lab.labctl("certs invalidate turtle" + it + "-" + flaw));
        drill.noteHiddenFlaw();
        if (random.nextInt(4) > 0) {
            lab.labctl("kill" + namesOf(nodes));
            lab.labctl(START + namesOf(nodes));
        }
    }

    private void closePort(int node) {
        var url = URI.create(random.nextInt(3) == 0 ? lab.clientUrl(node) : lab.peerUrl(node));
        boolean alsoBehindRelay = random.nextBoolean();
        if (!Firewall.isAvailable()) {
            lab.note("# This mishap is skipped, since " + Firewall.REQUIREMENT);
            return;
        }
        lab.note("# the port %s is closed%s"
                .formatted(url.getAuthority(), alsoBehindRelay ? ", also behind the relay" : ""));
        lab.firewall().closePort(url.getHost(), url.getPort(), alsoBehindRelay);
        drill.noteHiddenFlaw();
    }

    private void moveData(int node) throws IOException {
        lab.labctl("stop turtle" + node);
        lab.moveDirectory(node, pick(List.of("data-dir", "wal-dir")));
        startOrForget(List.of(node));
    }

    /** Half of the edits change a line that is in the file, since most other flags have little effect. */
    private void editSetting(int node) throws IOException {
        var files = lab.files(node);
        var present = NodeFlags.all().stream()
                .filter(it -> files.get(it.name()).isPresent())
                .toList();
        var flag = pick(random.nextBoolean() ? present : List.copyOf(NodeFlags.all()));
        var values = new SettingValues(lab.scheme(), lab.spareAddress(node), files.otherDisk());
        var value = pick(values.of(flag, present.contains(flag)));
        var wal = files.wal();
        lab.labctl("stop turtle" + node);
        lab.edit(node, flag.name(), value);
        boolean leavesCluster = flag.name().equals("force-new-cluster") && value.equals(Optional.of("true"));
        if (leavesCluster) {
            lab.nodes().forEach(drill.wipes::noteSpoiled);
            drill.causes.noteApplied(List.of("foreign-data", "removed"));
        }
        if (leavesCluster || flag.name().equals("data-dir") || !wal.equals(files.wal())) {
            drill.keys.noteDiversion();
            drill.noteHiddenFlaw();
        }
        if (flag.name().endsWith("-urls") || flag.name().endsWith("-file")) {
            drill.noteHiddenFlaw();
        }
        startOrForget(List.of(node));
    }

    private void startOrForget(List<Integer> nodes) {
        if (random.nextInt(4) > 0) {
            lab.labctl(START + namesOf(nodes));
        } else {
            drill.causes.noteApplied(List.of("stopped"));
        }
    }

    private void addMember(int contact, String url) throws InterruptedException {
        boolean isLearner = random.nextInt(3) == 0;
        if (lab.change(contact, "member add newcomer --peer-urls=%s --learner=%b".formatted(url, isLearner))
                && !isLearner) {
            drill.wipes.noteAbsentVoter();
        }
    }

    private void removeMember(int node, ClusterTruth truth) throws InterruptedException {
        var member = truth.members().stream().filter(it -> it.node() == node).findFirst();
        var other = truth.answers().keySet().stream().filter(it -> it != node).findFirst();
        if (member.isPresent() && other.isPresent()) {
            lab.change(other.get(), "member remove " + member.get().id());
            drill.wipes.noteSpoiled(node); // a removal that has timed out may still be applied
        }
    }

    private void copyData(int source, int node) throws IOException, InterruptedException {
        replaceData(
                node,
                "cp -R %s %s"
                        .formatted(lab.files(source).data(), lab.files(node).data()));
        drill.noteCopiedData(node);
    }

    private void replaceData(int node, String fill) throws IOException, InterruptedException {
        drill.keys.noteOtherData();
        drill.wipes.noteSpoiled(node);
        lab.labctl("kill turtle" + node);
        lab.note("# the data of turtle%d is deleted".formatted(node));
        lab.files(node).deleteData();
        lab.shell(fill);
        startOrForget(List.of(node));
    }

    /**
     * Restores the first snapshot, with the flags that name the members or, as in most exams, with their defaults. An
     * unused address of the lab stands in for the default localhost, which belongs to no test.
     */
    void restore(List<Integer> nodes, boolean withFlags) throws InterruptedException {
        var names = namesOf(nodes);
        var defaults = " --initial-cluster default=%1$s --initial-advertise-peer-urls %1$s"
                .formatted("http://" + lab.address(0) + ":2380");
        var cluster = lab.nodes().stream()
                .map(it -> "turtle" + it + "=" + lab.peerUrl(it))
                .collect(Collectors.joining(","));
        lab.labctl("kill" + names);
        for (int node : nodes) {
            drill.keys.noteOtherData();
            drill.wipes.noteSpoiled(node);
            var flags = " --name turtle%d --initial-cluster %s --initial-advertise-peer-urls %s"
                    .formatted(node, cluster, lab.peerUrl(node));
            lab.restore(node, withFlags ? flags : defaults);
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

    private static String namesOf(List<Integer> nodes) {
        return nodes.stream().map(it -> " turtle" + it).collect(Collectors.joining());
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
