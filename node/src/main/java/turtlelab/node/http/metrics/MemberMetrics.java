package turtlelab.node.http.metrics;

import turtlelab.node.base.ServerInfo;
import turtlelab.node.consensus.RaftRole;
import turtlelab.node.lease.Lessor;
import turtlelab.node.replica.Replica;

/** Metrics of this member: role, identity, log progress and leases. */
public final class MemberMetrics {
    private final MetricsEndpoint metrics;
    private final Replica replica;

    public MemberMetrics(MetricsEndpoint metrics, Replica replica) {
        this.metrics = metrics;
        this.replica = replica;
    }

    /** Registers the role, identity and log metrics. */
    public void register(ServerInfo info) {
        role();
        identity(info);
        metrics.gauge(
                "etcd_server_proposals_committed_total",
                "The total number of consensus proposals committed.",
                () -> replica.status().commitIndex());
        metrics.gauge(
                "etcd_server_proposals_applied_total",
                "The total number of consensus proposals applied.",
                () -> replica.status().appliedIndex());
    }

    private void role() {
        metrics.gauge(
                "etcd_server_has_leader",
                "Whether or not a leader exists. 1 is existence, 0 is not.",
                () -> replica.status().hasLeader() ? 1 : 0);
        metrics.gauge(
                "etcd_server_is_leader",
                "Whether or not this member is a leader. 1 if is, 0 otherwise.",
                () -> replica.status().role() == RaftRole.LEADER ? 1 : 0);
        metrics.gauge(
                "etcd_server_is_learner",
                "Whether or not this member is a learner. 1 if is, 0 otherwise.",
                () -> replica.status().role() == RaftRole.LEARNER ? 1 : 0);
    }

    private void identity(ServerInfo info) {
        metrics.info(
                "etcd_server_id",
                "Server or member ID in hexadecimal format. 1 for 'server_id' label with current ID.",
                "server_id",
                replica.self()::hex);
        metrics.info(
                "etcd_server_version",
                "Which version is running. 1 for 'server_version' label with current version.",
                "server_version",
                info::version);
        metrics.info(
                "etcd_cluster_version",
                "Which version is running. 1 for 'cluster_version' label with current cluster version",
                "cluster_version",
                () -> majorAndMinor(info.clusterVersion(replica.state().clusterVersion())));
    }

    private static String majorAndMinor(String version) {
        return version.replaceFirst("^(\\d+\\.\\d+)\\..*", "$1");
    }

    /** Registers the lease metrics. */
    public void registerLeases(Lessor lessor) {
        metrics.counter(
                "etcd_debugging_lease_granted_total",
                "The total number of granted leases.",
                () -> replica.state().leases().counts().granted());
        metrics.counter(
                "etcd_debugging_lease_revoked_total",
                "The total number of revoked leases.",
                () -> replica.state().leases().counts().revoked());
        metrics.histogram(
                "etcd_debugging_lease_ttl_total",
                "Bucketed histogram of lease TTLs.",
                () -> replica.state().leases().counts().ttls());
        metrics.counter(
                "etcd_debugging_lease_renewed_total",
                "The number of renewed leases seen by the leader.",
                lessor::renewed);
        metrics.counter(
                "etcd_debugging_server_lease_expired_total", "The total number of expired leases.", lessor::expired);
    }
}
