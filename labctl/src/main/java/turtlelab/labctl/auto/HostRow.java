package turtlelab.labctl.auto;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import turtlelab.common.client.MembershipStatus;
import turtlelab.common.membership.auto.AutoClusterKeys;
import turtlelab.common.membership.auto.AutoClusterState;
import turtlelab.common.membership.auto.StoredKey;
import turtlelab.common.membership.auto.Volunteer;

/**
 * A host of an automatic cluster at one moment.
 *
 * @param state client, volunteer, nominated, learner, member, leaving, dead, revoked or penalised
 * @param member its member ID as etcd prints it; empty if it is not a member
 * @param flaps the number of its recent failures
 */
public record HostRow(String name, String state, String member, List<String> peerUrls, String zone, int flaps) {

    /** All known hosts, sorted by name. */
    static List<HostRow> of(List<StoredKey> keys, MembershipStatus status) {
        var cluster = AutoClusterState.of(keys);
        var names = new TreeSet<String>();
        cluster.volunteers().forEach(it -> names.add(it.name()));
        names.addAll(cluster.nominated().keySet());
        names.addAll(cluster.flags().revoked());
        names.addAll(cluster.flags().penalised());
        keys.stream()
                .filter(it -> it.key().startsWith(AutoClusterKeys.NAME))
                .forEach(it -> names.add(it.key().substring(AutoClusterKeys.NAME.length())));
        var rows = new ArrayList<HostRow>();
        for (var name : names) {
            rows.add(row(name, cluster, status));
        }
        return rows;
    }

    private static HostRow row(String name, AutoClusterState cluster, MembershipStatus status) {
        var offer = cluster.volunteers().stream()
                .filter(it -> it.name().equals(name))
                .findFirst();
        var urls = offer.map(Volunteer::peerUrls).orElse(cluster.nominated().getOrDefault(name, List.of()));
        var memberStatus = status.members().stream()
                .filter(it -> !Collections.disjoint(it.member().peerUrls(), urls))
                .findFirst();
        var state = memberStatus.map(it -> state(it, offer)).orElseGet(() -> state(name, cluster, offer));
        return new HostRow(
                name,
                state,
                memberStatus.map(it -> it.member().hex()).orElse(""),
                urls,
                offer.map(Volunteer::zone).orElse(""),
                cluster.flags().flapsOf(name));
    }

    private static String state(MembershipStatus.Probed memberStatus, Optional<Volunteer> offer) {
        var member = memberStatus.member();
        if (member.learner()) {
            return member.started() ? "learner" : "nominated";
        }
        if (memberStatus.health().dead()) {
            return "dead";
        }
        return offer.isPresent() ? "member" : "leaving";
    }

    private static String state(String name, AutoClusterState cluster, Optional<Volunteer> offer) {
        if (cluster.flags().revoked().contains(name)) {
            return "revoked";
        }
        if (cluster.flags().penalised().contains(name)) {
            return "penalised";
        }
        // A nomination without a starting mark is stale, and not yet cleared.
        if (cluster.flags().starting().contains(name)) {
            return "nominated";
        }
        return offer.isPresent() ? "volunteer" : "client";
    }
}
