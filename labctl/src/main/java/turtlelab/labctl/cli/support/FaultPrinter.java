package turtlelab.labctl.cli.support;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.fault.model.Fault;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.provider.LabProvider;

/** A formatter of faults, as lines of text or as JSON. */
public final class FaultPrinter {
    private FaultPrinter() {}

    /** A line for each active fault, and a warning if the fault daemon is not running. */
    public static List<String> lines(LiveLab lab) {
        var lines = new ArrayList<String>();
        for (var fault : LabProvider.of(lab).activeFaults()) {
            lines.add(fault.describe(FaultStore.now()));
        }
        if (lab.faultDaemon().hasDied()) {
            lines.add("The lab's fault daemon, which relays its links, has exited: `labctl up` starts it.");
        }
        return lines;
    }

    public static ObjectNode json(Fault fault) {
        var json = JsonNodeFactory.instance
                .objectNode()
                .put("id", fault.id())
                .put("kind", fault.kind().toString())
                .put("words", fault.words())
                .put("since", Instant.ofEpochMilli(fault.since()).toString());
        if (fault.until() != Fault.FOREVER) {
            json.put("millisLeft", Math.max(0, fault.until() - FaultStore.now()));
        }
        if (fault.hasHealError()) {
            json.put("healError", fault.healError());
        }
        fault.nodes().forEach(json.putArray("nodes")::add);
        var links = json.putArray("links");
        fault.links().forEach(it -> links.addObject().put("from", it.from()).put("to", it.to()));
        return json;
    }
}
