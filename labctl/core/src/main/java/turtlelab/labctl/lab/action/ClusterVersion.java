package turtlelab.labctl.lab.action;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import turtlelab.common.base.Deadline;
import turtlelab.common.base.EtcdVersion;
import turtlelab.labctl.lab.EtcdBinary;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.lab.status.LabMembership;
import turtlelab.labctl.render.ProgressReporter;
import turtlelab.labctl.setting.EtcdFeature;

/** The version that the members of a lab of etcd have agreed on, which decides what programs can run in it. */
record ClusterVersion(LiveLab lab, ProgressReporter progress) {
    /** etcd looks at the versions every four seconds, in up to three steps. */
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /** Whether the cluster's version has the feature. The programs decide while no node responds. */
    boolean has(EtcdFeature feature) {
        return feature.isIn(fetchMinor().orElseGet(this::lowestMinor));
    }

    /** Why this program cannot run in the cluster, with the right procedure. */
    Optional<String> findObstacle(EtcdBinary next) throws InterruptedException {
        var reported = fetchMinor();
        if (reported.isEmpty()
                && (lab.engine().programs().contains(next)
                        || lab.spec().nodes().stream().noneMatch(lab::hasWal))) {
            return Optional.empty();
        }
        var current = reported.orElseGet(this::lowestMinor);
        var target = next.version().withoutPatch();
        if (!current.isBefore(target) && target.nextMinor().equals(highestMinor()) && isDowngrading(false)) {
            return await(() -> isEverywhere(target), target)
                    ? Optional.empty()
                    : Optional.of(
                            "the members have not converted their data to %s yet: see `labctl status`, and try again"
                                    .formatted(target.majorMinor()));
        }
        return findObstacle(current, next.version());
    }

    static Optional<String> findObstacle(EtcdVersion cluster, EtcdVersion next) {
        var step = "etcd %s cannot run in this cluster of version %s: ".formatted(next, cluster.majorMinor());
        if (cluster.nextMinor().isBefore(next.withoutPatch())) {
            return Optional.of(step
                    + "upgrade all nodes to %1$s first, with `labctl restart --binary etcd@%1$s`"
                            .formatted(cluster.nextMinor().majorMinor()));
        }
        if (!next.isBefore(cluster)) {
            return Optional.empty();
        }
        if (!EtcdFeature.DOWNGRADE.isIn(cluster)) {
            return Optional.of(step + "restore a snapshot into a new lab instead");
        }
        return Optional.of(step
                + "run `labctl ctl downgrade enable %1$s` first, then `labctl restart --binary etcd@%1$s`"
                        .formatted(cluster.previousMinor().majorMinor()));
    }

    /** Once all nodes run one minor version, waits until the cluster has it too, so that the next change can follow. */
    void awaitAgreement() throws InterruptedException {
        var minor = lowestMinor();
        if (!minor.equals(highestMinor()) || !new ClusterProbe(lab).probeRoles().isHealthy()) {
            return;
        }
        // Only a version that a downgrade can lead to tells whether one is still in progress.
        boolean tells = EtcdFeature.DOWNGRADE.isIn(minor.nextMinor());
        if (await(() -> isEverywhere(minor) && !isDowngrading(tells), minor)) {
            progress.note("the cluster version is " + minor.majorMinor());
        } else {
            progress.note("the cluster version is not %s yet;".formatted(minor.majorMinor())
                    + " if a downgrade is enabled, run `labctl ctl downgrade cancel`");
        }
    }

    private boolean await(BooleanSupplier condition, EtcdVersion minor) throws InterruptedException {
        if (condition.getAsBoolean()) {
            return true;
        }
        progress.note("waiting for the cluster to change to version " + minor.majorMinor());
        return Deadline.in(TIMEOUT, lab.time()).await(POLL_INTERVAL, condition);
    }

    private boolean isEverywhere(EtcdVersion minor) {
        return lab.spec().nodes().stream()
                .flatMap(it -> lab.client(it).storageVersion().toOptional().stream())
                .allMatch(it ->
                        EtcdVersion.parse(it).map(EtcdVersion::withoutPatch).equals(Optional.of(minor)));
    }

    private boolean isDowngrading(boolean ifUnknown) {
        return lab.spec().nodes().stream()
                .flatMap(it -> LabMembership.port(lab, it).isDowngrading().stream())
                .findFirst()
                .orElse(ifUnknown);
    }

    private Optional<EtcdVersion> fetchMinor() {
        return lab.spec().nodes().stream()
                .flatMap(it -> lab.client(it).clusterVersion().toOptional().stream())
                .flatMap(it -> EtcdVersion.parse(it).stream())
                .filter(EtcdVersion::isSupported) // a new cluster reports 3.0.0 at first
                .findFirst();
    }

    private EtcdVersion lowestMinor() {
        return lab.engine().minorVersions().getFirst();
    }

    private EtcdVersion highestMinor() {
        return lab.engine().minorVersions().getLast();
    }
}
