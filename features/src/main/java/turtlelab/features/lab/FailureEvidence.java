package turtlelab.features.lab;

import java.util.LinkedHashMap;
import java.util.Map;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;

/** A collector of what explains a failed scenario: its fault timeline and the nodes' logs. */
public final class FailureEvidence {
    private static final int MAX_LOG_LINES = 300;

    private FailureEvidence() {}

    /** The texts by file name. */
    public static Map<String, String> of(ScenarioLab lab) {
        var texts = new LinkedHashMap<String, String>();
        texts.put("fault-timeline.txt", lab.timeline().text());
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
