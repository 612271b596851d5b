package turtlelab.features.review;

import java.util.List;
import turtlelab.labctl.fault.model.OutageKind;
import turtlelab.labctl.timeline.EtcdUse;
import turtlelab.labctl.timeline.Obligation;

/**
 * The scenarios for one program, and the obligations that get none.
 *
 * @param untested each says why, and what would decide it
 */
public record ReviewPlan(List<Trial> trials, List<ReviewLine> untested) {
    /**
     * One outage, and the obligation that is judged after it.
     *
     * @param aim a use of etcd that the scenario waits for, with the prefix of its whole group
     * @param keys those keys for a reader
     */
    public record Trial(Obligation obligation, OutageKind outage, EtcdUse aim, String keys) {}
}
