package turtlelab.common.membership.auto;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import turtlelab.common.client.ProbedHealth.State;

/** A builder of reconciler inputs, with hosts h1, h2, ... at distinct peer URLs. */
final class ReconcileFixture {
    private final List<StoredKey> keys = new ArrayList<>();
    private final List<ObservedMember> members = new ArrayList<>();
    private Duration stableFor = Duration.ofMinutes(1);
    private ReconcilePolicy policy = ReconcilePolicy.DEFAULT;
    private long revision = 1;

    static String url(String host) {
        return "http://127.0.0.1:" + (2380 + Integer.parseInt(host.substring(1)));
    }

    ReconcileFixture key(String key, String value) {
        revision++;
        keys.add(new StoredKey(key, value, revision, revision));
        return this;
    }

    ReconcileFixture size(int size) {
        return key(AutoClusterKeys.SIZE, "" + size);
    }

    ReconcileFixture offers(String... hosts) {
        for (var host : hosts) {
            key(AutoClusterKeys.VOLUNTEER + host, url(host));
        }
        return this;
    }

    ReconcileFixture nominated(String... hosts) {
        for (var host : hosts) {
            key(AutoClusterKeys.NOMINATED + host, url(host));
        }
        return this;
    }

    /** Adds healthy nominated members; the first is the leader. */
    ReconcileFixture members(String... hosts) {
        for (var host : hosts) {
            nominated(host);
            member(host, members.isEmpty() ? ObservedMember.Role.LEADER : ObservedMember.Role.FOLLOWER, State.ALIVE);
        }
        return this;
    }

    ReconcileFixture silent(String host, State state) {
        nominated(host);
        return member(host, ObservedMember.Role.FOLLOWER, state);
    }

    ReconcileFixture learner(String host, boolean started, boolean caughtUp) {
        return member(new ObservedMember(
                id(host),
                List.of(url(host)),
                ObservedMember.Role.LEARNER,
                started,
                started ? State.ALIVE : State.UNKNOWN,
                caughtUp));
    }

    ReconcileFixture member(String host, ObservedMember.Role kind, State state) {
        return member(new ObservedMember(id(host), List.of(url(host)), kind, true, state, true));
    }

    private ReconcileFixture member(ObservedMember member) {
        members.add(member);
        return this;
    }

    static long id(String host) {
        return Long.parseLong(host.substring(1));
    }

    ReconcileFixture stableFor(Duration length) {
        stableFor = length;
        return this;
    }

    ReconcileFixture policy(ReconcilePolicy other) {
        policy = other;
        return this;
    }

    ReconcileInput input() {
        return new ReconcileInput(AutoClusterState.of(keys), members, stableFor, policy);
    }

    ReconcileDecision decide() {
        return Reconciler.decide(input());
    }

    String step() {
        return DecisionLogEntry.describe(decide().step());
    }
}
