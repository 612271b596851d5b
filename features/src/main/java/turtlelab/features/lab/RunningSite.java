package turtlelab.features.lab;

import turtlelab.drivers.exec.LabException;
import turtlelab.features.base.Skip;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.diagnosis.LabDiagnosis;
import turtlelab.labctl.lab.status.ClusterProbe;
import turtlelab.labctl.provider.LabProvider;

/** The user's running lab, which is neither started nor removed. */
public record RunningSite(LiveLab live) implements LabSite {

    /**
     * The site for a scenario of this many nodes, which is skipped if the lab has more or fewer.
     */
    public LabSite withNodes(int count) {
        int actual = live.spec().nodes().size();
        Skip.unless(count == actual, "needs a lab of %d, and the running lab has %d".formatted(count, actual));
        return this;
    }

    /** Healing would otherwise start nodes that the user has stopped. */
    @Override
    public void start() throws InterruptedException {
        var status = new ClusterProbe(live).settle();
        LabDiagnosis.requireOneCluster(live, status);
        for (var report : status.reports()) {
            if (!report.isHealthy()) {
                throw LabException.unhealthy("%s of the running lab is not healthy (%s): see `labctl status`"
                        .formatted(report.node().name(), report.reason()));
            }
        }
        if (!status.isHealthy()) {
            throw LabException.unhealthy(
                    LabProvider.of(live).diagnose(status).explain("the running lab is not healthy"));
        }
    }

    @Override
    public void remove() {}

    @Override
    public boolean isDisposable() {
        return false;
    }
}
