package turtlelab.labctl.lab.action;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import turtlelab.common.base.Deadline;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.etcdctl.client.V2MemberInfo;
import turtlelab.labctl.client.NodeClient;
import turtlelab.labctl.client.NodeResult;
import turtlelab.labctl.lab.LiveLab;

/** A helper that adds, promotes and removes members through one member of a running cluster. */
record MembershipChanger(LiveLab lab, NodeClient client, boolean learner) {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

    /** Retries, because etcd refuses until all members have been connected for 5 s. */
    V2MemberInfo add(NodeSpec node) throws InterruptedException {
        var peerUrl = lab.urls(node).peer();
        var response = new AtomicReference<NodeResult<V2MemberInfo>>(requestAdd(peerUrl));
        Deadline.in(TIMEOUT, lab.time())
                .await(
                        RETRY_INTERVAL,
                        () -> member(peerUrl).isPresent() || retry(peerUrl, response));
        return member(peerUrl).orElseGet(() -> expect(response.get()));
    }

    private NodeResult<V2MemberInfo> requestAdd(String peerUrl) {
        return learner ? client.addLearner(peerUrl) : client.addMember(peerUrl);
    }

    private boolean retry(String peerUrl, AtomicReference<NodeResult<V2MemberInfo>> response) {
        response.set(requestAdd(peerUrl));
        return response.get().toOptional().isPresent();
    }

    /** The member at this peer URL, if the cluster has one. */
    Optional<V2MemberInfo> member(String peerUrl) {
        return client.members().toOptional().stream()
                .flatMap(List::stream)
                .filter(member -> member.peerUrls().contains(peerUrl))
                .findFirst();
    }

    /**
     * Removes a member; retries, because etcd again requires all members to have been connected for
     * a while.
     */
    void remove(V2MemberInfo member) throws InterruptedException {
        var response = new AtomicReference<>(client.removeMember(member.id()));
        boolean gone =
                Deadline.in(TIMEOUT, lab.time())
                        .await(RETRY_INTERVAL, () -> isGone(member) || tryRemove(member, response));
        if (!gone) {
            expect(response.get());
        }
    }

    private boolean tryRemove(V2MemberInfo member, AtomicReference<NodeResult<Boolean>> response) {
        response.set(client.removeMember(member.id()));
        return response.get().toOptional().isPresent();
    }

    private boolean isGone(V2MemberInfo member) {
        return client.members().toOptional().stream()
                .anyMatch(it -> it.stream().noneMatch(one -> one.id().equals(member.id())));
    }

    /** The leader refuses until the learner has caught up. */
    void promote(V2MemberInfo member, Duration timeout) throws InterruptedException {
        if (!Deadline.in(timeout, lab.time()).await(RETRY_INTERVAL, () -> tryPromote(member))) {
            throw new LabException(
                    LabException.Kind.UNAVAILABLE,
                    "the learner %s did not catch up within %d s"
                            .formatted(member.id(), timeout.toSeconds()));
        }
    }

    /**
     * Also checks the learner list, since the response to an earlier promotion may have been lost.
     */
    private boolean tryPromote(V2MemberInfo member) {
        return client.promoteMember(member.id()).toOptional().isPresent()
                || client.learners().toOptional().stream()
                        .anyMatch(it -> it.stream().noneMatch(one -> one.id().equals(member.id())));
    }

    /** The initial-cluster value for this joining node, including itself. */
    String initialCluster(NodeSpec node) {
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

    static <T> T expect(NodeResult<T> response) {
        return switch (response) {
            case NodeResult.Success<T>(var value) -> value;
            case NodeResult.Failure<T>(var why) ->
                    throw new LabException(LabException.Kind.UNAVAILABLE, why);
        };
    }
}
