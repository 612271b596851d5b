package turtlelab.features.lab;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.features.timeline.ReplayScript;
import turtlelab.features.timeline.TimelinePicture;
import turtlelab.labctl.timeline.OutageVerdict;
import turtlelab.labctl.timeline.TimelineText;

/** A collector of what explains a failed scenario: its timeline, its faults as a script, and the nodes' logs. */
public final class FailureEvidence {
    public static final String PICTURE = "timeline.svg";
    public static final String TIMELINE = "timeline.txt";
    public static final String SCRIPT = "faults.yaml";

    private static final int MAX_LOG_LINES = 300;

    private FailureEvidence() {}

    /** The texts by file name, for the scenario with this ID that failed at this time. */
    public static Map<String, String> of(ScenarioLab lab, String id, Duration end, List<OutageVerdict> verdicts) {
        var texts = new LinkedHashMap<String, String>();
        var timeline = new TimelineText(lab.timeline());
        texts.put(PICTURE, TimelinePicture.draw(lab.timeline(), end));
        texts.put(TIMELINE, timeline.all(true, verdicts));
        texts.put("fault-timeline.txt", "Scenario " + id + "\n" + timeline.all(false, verdicts));
        ReplayScript.of(lab.timeline(), end, RunSettings.current().seed()).ifPresent(it -> texts.put(SCRIPT, it));
        lab.turtles().forEach(node -> texts.put(node.name() + ".log", log(lab, node)));
        return texts;
    }

    private static String log(ScenarioLab lab, NodeSpec node) {
        try {
            return String.join("\n", lab.live().lastLogLines(node, MAX_LOG_LINES)) + "\n";
        } catch (LabException e) {
            return "the log cannot be read: " + e.getMessage();
        }
    }
}
