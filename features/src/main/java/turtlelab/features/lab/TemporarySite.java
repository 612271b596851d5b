package turtlelab.features.lab;

import turtlelab.labctl.lab.LabSpec;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.RelayMode;
import turtlelab.labctl.lab.temporary.TemporaryLab;
import turtlelab.labctl.provider.LabProvider;
import turtlelab.labctl.render.ProgressReporter;

/** A site on free addresses, in a temporary folder. */
public final class TemporarySite implements LabSite {
    private final TemporaryLab lab;
    private final RelayMode relay;

    public TemporarySite(LabSpec template, RelayMode relay) {
        this.relay = relay;
        lab = TemporaryLab.open(template);
    }

    @Override
    public LiveLab live() {
        return lab.live();
    }

    @Override
    public void start() throws InterruptedException {
        new LabProvider(live(), ProgressReporter.silent(), ScenarioLab.HEALTHY_WITHIN).create(relay);
    }

    @Override
    public void remove() {
        lab.close();
    }
}
