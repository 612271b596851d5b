package turtlelab.labctl.lab.action;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.ctl.client.Member;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabFailure;
import turtlelab.join.base.Deadline;
import turtlelab.labctl.client.Answer;
import turtlelab.labctl.client.NodeClient;
import turtlelab.labctl.lab.LiveLab;

/**
 * A helper that adds, promotes and removes members through one member of a running cluster.
 */
record Joining(LiveLab lab, NodeClient client, boolean learner) {

    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(500);

    /**
 * Retries, because etcd refuses until all members have been connected for 5 s.
 */
    Member add(NodeSpec node) throws InterruptedException {
        var peerUrl = lab.urls(node).peer();
        var answer = new AtomicReference<Answer<Member>>(ask(peerUrl));
        Deadline.in(PATIENCE, lab.time())
                .await(PAUSE, () -> member(peerUrl).isPresent() || retry(peerUrl, answer));
        return member(peerUrl).orElseGet(() -> expect(answer.get()));
    }

    private Answer<Member> ask(String peerUrl) {
        return learner ? client.addLearner(peerUrl) : client.addMember(peerUrl);
    }

    private boolean retry(String peerUrl, AtomicReference<Answer<Member>> answer) {
        answer.set(ask(peerUrl));
        return answer.get().found().isPresent();
    }

    /** The member at this peer URL, if the cluster has one. */
    Optional<Member> member(String peerUrl) {
        return client.members().found().stream()
                .flatMap(List::stream)
                .filter(member -> member.peerUrls().contains(peerUrl))
                .findFirst();
    }

    /**
 * Removes a member; retries, because etcd again requires all members to have been connected for a while.
 */
    void remove(Member member) throws InterruptedException {
        var answer = new AtomicReference<>(client.removeMember(member.id()));
        boolean gone =
                Deadline.in(PATIENCE, lab.time())
                        .await(PAUSE, () -> isGone(member) || removes(member, answer));
        if (!gone) {
            expect(answer.get());
        }
    }

    private boolean removes(Member member, AtomicReference<Answer<Boolean>> answer) {
        answer.set(client.removeMember(member.id()));
        return answer.get().found().isPresent();
    }

    private boolean isGone(Member member) {
        return client.members().found().stream()
                .anyMatch(it -> it.stream().noneMatch(one -> one.id().equals(member.id())));
    }

    /**
 * The leader refuses until the learner has caught up.
 */
    void promote(Member member, Duration limit) throws InterruptedException {
        if (!Deadline.in(limit, lab.time()).await(PAUSE, () -> hasItsVote(member))) {
            throw new LabFailure(
                    LabFailure.Kind.UNAVAILABLE,
                    "the learner %s did not catch up within %d s"
                            .formatted(member.id(), limit.toSeconds()));
        }
    }

    /**
 * Also checks the learner list, since the response to an earlier promotion may have been lost.
 */
    private boolean hasItsVote(Member member) {
        return client.promoteMember(member.id()).found().isPresent()
                || client.learners().found().stream()
                        .anyMatch(it -> it.stream().noneMatch(one -> one.id().equals(member.id())));
    }

    /**
 * The initial-cluster value for this joining node, including itself.
 */
    String cluster(NodeSpec node) {
        var own = lab.urls(node).peer();
        var known =
                expect(client.members()).stream()
                        .flatMap(
                                member ->
                                        member.peerUrls().stream()
                                                .filter(url -> !url.equals(own))
                                                .map(url -> member.name() + "=" + url));
        return Stream.concat(known, Stream.of(node.name() + "=" + own))
                .collect(Collectors.joining(","));
    }

    static <T> T expect(Answer<T> answer) {
        return switch (answer) {
            case Answer.Given<T>(var value) -> value;
            case Answer.Missing<T>(var why) ->
                    throw new LabFailure(LabFailure.Kind.UNAVAILABLE, why);
        };
    }
}
