package turtlelab.labctl.lab.diagnosis;

import java.util.List;

/**
 * What the lab itself does to its nodes.
 *
 * @param faults a description of each listed fault
 * @param canHeal whether healing would end one of them; one whose healing has failed waits for the other repairs
 * @param isIncident whether faults may be hidden, and the participant is to find the repair
 */
public record LabConditions(List<String> faults, boolean canHeal, boolean isSlowed, boolean isIncident) {
    public static final LabConditions NONE = new LabConditions(List.of(), false, false, false);

    /** Whether the lab may itself be the reason for a symptom, so that no other cause can be inferred from it. */
    boolean interferes() {
        return canHeal || isSlowed || isIncident;
    }
}
