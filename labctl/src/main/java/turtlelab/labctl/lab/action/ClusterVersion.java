package turtlelab.labctl.lab.action;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import turtlelab.common.base.Deadline;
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
        return feature.isIn("3." + fetchMinor().orElseGet(this::lowestMinor) + ".0");
    }

    /** Why this program cannot run in the cluster, with the right procedure. */
    Optional<String> findObstacle(EtcdBinary next) throws InterruptedException {
        var reported = fetchMinor();
        if (reported.isEmpty()
                && (lab.engine().programs().contains(next)
                        || lab.spec().nodes().stream().noneMatch(lab::hasWal))) {
            return Optional.empty();
        }
        int current = reported.orElseGet(this::lowestMinor);
        if (next.minor() <= current && next.minor() == highestMinor() - 1 && isDowngrading(false)) {
            return await(() -> isEverywhere(next.minor()), next.minor())
                    ? Optional.empty()
                    : Optional.of(
                            "the members have not converted their data to 3.%d yet: see `labctl status`, and try again"
                                    .formatted(next.minor()));
        }
        return findObstacle(current, next);
    }

    static Optional<String> findObstacle(int clusterMinor, EtcdBinary next) {
        var step = "etcd %s cannot run in this cluster of version 3.%d: ".formatted(next.version(), clusterMinor);
        if (next.minor() > clusterMinor + 1) {
            return Optional.of(step
                    + "upgrade all nodes to 3.%1$d first, with `labctl restart --binary etcd@3.%1$d`"
                            .formatted(clusterMinor + 1));
        }
        if (next.minor() >= clusterMinor) {
            return Optional.empty();
        }
        if (!EtcdFeature.DOWNGRADE.isIn("3." + clusterMinor + ".0")) {
            return Optional.of(step + "restore a snapshot into a new lab instead");
        }
        return Optional.of(step
                + "run `labctl ctl downgrade enable 3.%1$d` first, then `labctl restart --binary etcd@3.%1$d`"
                        .formatted(clusterMinor - 1));
    }

    /** Once all nodes run one minor version, waits until the cluster has it too, so that the next change can follow. */
    void awaitAgreement() throws InterruptedException {
        int minor = lowestMinor();
        if (minor != highestMinor() || !new ClusterProbe(lab).probeRoles().isHealthy()) {
            return;
        }
        // Only a version that a downgrade can lead to tells whether one is still in progress.
        boolean tells = EtcdFeature.DOWNGRADE.isIn("3." + (minor + 1) + ".0");
        if (await(() -> isEverywhere(minor) && !isDowngrading(tells), minor)) {
            progress.note("the cluster version is 3." + minor);
        } else {
            progress.note("the cluster version is not 3.%d yet;".formatted(minor)
                    + " if a downgrade is enabled, run `labctl ctl downgrade cancel`");
        }
    }

    private boolean await(BooleanSupplier condition, int minor) throws InterruptedException {
        if (condition.getAsBoolean()) {
            return true;
        }
        progress.note("waiting for the cluster to change to version 3." + minor);
        return Deadline.in(TIMEOUT, lab.time()).await(POLL_INTERVAL, condition);
    }

    private boolean isEverywhere(int minor) {
        return lab.spec().nodes().stream()
                .flatMap(it -> lab.client(it).storageVersion().toOptional().stream())
                .allMatch(it -> it.startsWith("3." + minor + "."));
    }

    private boolean isDowngrading(boolean ifUnknown) {
        return lab.spec().nodes().stream()
                .flatMap(it -> LabMembership.port(lab, it).isDowngrading().stream())
                .findFirst()
                .orElse(ifUnknown);
    }

    private Optional<Integer> fetchMinor() {
        return lab.spec().nodes().stream()
                .flatMap(it -> lab.client(it).clusterVersion().toOptional().stream())
                .filter(it -> it.matches("3\\.[4-7]\\.0"))
                .map(it -> it.charAt(2) - '0')
                .findFirst();
    }

    private int lowestMinor() {
        return lab.engine().programs().stream()
                .mapToInt(EtcdBinary::minor)
                .min()
                .orElseThrow();
    }

    private int highestMinor() {
        return lab.engine().programs().stream()
                .mapToInt(EtcdBinary::minor)
                .max()
                .orElseThrow();
    }
}
