package turtlelab.labctl.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import turtlelab.checker.workload.StepRecorder;
import turtlelab.labctl.fault.event.PollerGroup;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.LabStatus;
import turtlelab.labctl.lab.status.MemberReport;

/** A follower of a lab's member list, which anything may change, such as the real etcdctl. */
final class MembershipFollower implements AutoCloseable {
    private final Set<String> checked;
    private final StepRecorder recorder;
    private final StepFollower steps;
    private final PollerGroup thread;
    private LiveLab lab;
    private List<MemberReport> known = List.of();
    private List<List<String>> recorded = List.of();
    private long lastSeen;
    private boolean isClosed;

    /** Starts following; {@code checked} has the names of the nodes that get requests. */
    MembershipFollower(LiveLab lab, Set<String> checked, StepRecorder recorder, StepFollower steps) {
        this.lab = lab;
        this.checked = checked;
        this.recorder = recorder;
        this.steps = steps;
        var interval = lab.driver().requestTimeout().dividedBy(4);
        thread = new PollerGroup(lab.time());
        thread.add("members", () -> {
            poll();
            return interval;
        });
    }

    private void poll() throws InterruptedException {
        long asked = lab.time().nanos();
        lab = lab.folder().recorded().map(lab::withSpec).orElse(lab);
        var status = new ClusterProbe(lab).probeRoles();
        // A member that serves no client yet may be replaying old changes of the list.
        if (status.members().stream().anyMatch(it -> it.status().isPresent())) {
            record(status);
            lastSeen = asked;
        }
    }

    private synchronized void record(LabStatus status) {
        if (isClosed) {
            return;
        }
        if (!known.isEmpty()) {
            describeChanges(known, status.members()).forEach(it -> steps.recordChange(it, lastSeen));
        }
        known = status.members();
        var voters = known.stream().filter(MemberReport::isVoter).toList();
        var all = voters.stream().map(MemberReport::name).sorted().toList();
        var absent = voters.stream()
                .filter(it -> !checked.contains(it.name()) && !status.runs(it))
                .map(MemberReport::name)
                .sorted()
                .toList();
        if (!recorded.equals(List.of(all, absent))) {
            recorded = List.of(all, absent);
            recorder.recordVoters(all, absent);
        }
    }

    static List<String> describeChanges(List<MemberReport> before, List<MemberReport> after) {
        var changes = new ArrayList<String>();
        for (var old : before) {
            var now = find(old, after);
            if (now.isEmpty()) {
                changes.add("member %s was removed".formatted(old.name()));
            } else if (now.get().isVoter() && !old.isVoter()) {
                changes.add("member %s was promoted".formatted(now.get().name()));
            } else if (!now.get().member().peerUrls().equals(old.member().peerUrls())) {
                changes.add("member %s got another peer URL".formatted(old.name()));
            }
        }
        for (var member : after) {
            if (find(member, before).isEmpty()) {
                changes.add(
                        "member %s was added as a %s".formatted(member.name(), member.isVoter() ? "voter" : "learner"));
            }
        }
        return changes;
    }

    private static Optional<MemberReport> find(MemberReport member, List<MemberReport> list) {
        return list.stream()
                .filter(it -> it.member().id() == member.member().id())
                .findFirst();
    }

    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
        }
        thread.close();
    }
}
