package turtlelab.features.review;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.ArrayList;
import java.util.List;
import turtlelab.common.text.Printable;

/**
 * One obligation of a program, with what is known about it.
 *
 * @param scenario the {@code FILE:LINE} of the scenario that was to test it; empty if it has none
 */
public record ReviewLine(
        String obligation, String scenario, @JsonUnwrapped Assessment assessment) {
    /** The sentences and the evidence that go below the obligation. */
    public List<String> explain() {
        var lines = new ArrayList<String>();
        var observed = assessment.observed();
        lines.add("Observed: " + observed + (observed.endsWith(".") || observed.endsWith(":") ? "" : "."));
        lines.addAll(assessment.evidence());
        if (!assessment.advice().isEmpty()) {
            lines.add(assessment.advice());
        }
        lines.replaceAll(Printable::line);
        return lines;
    }
}
