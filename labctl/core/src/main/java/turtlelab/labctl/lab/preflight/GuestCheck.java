package turtlelab.labctl.lab.preflight;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import turtlelab.common.base.InParallel;
import turtlelab.drivers.api.GuestState;
import turtlelab.drivers.api.MachineLostException;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.LabctlVersion;
import turtlelab.labctl.lab.LiveLab;

/**
 * A check of the clocks and programs of a lab's virtual machines. Its notes do not make a lab unhealthy.
 *
 * @param guests by the name of their node
 * @param build the version and commit of this labctl
 */
public record GuestCheck(Map<String, GuestState> guests, Engine engine, String build) {

    /** Asks the machines. One that does not respond is left to the diagnosis. */
    public static GuestCheck of(LiveLab lab, List<NodeSpec> nodes) throws InterruptedException {
        var states = InParallel.map(nodes, node -> inspect(lab, node));
        var guests = new LinkedHashMap<String, GuestState>();
        for (int i = 0; i < nodes.size(); i++) {
            var name = nodes.get(i).name();
            states.get(i).ifPresent(it -> guests.put(name, it));
        }
        return new GuestCheck(guests, lab.spec().engine(), LabctlVersion.get());
    }

    private static Optional<GuestState> inspect(LiveLab lab, NodeSpec node) {
        try {
            return lab.driver().inspectGuest(node);
        } catch (MachineLostException _) {
            return Optional.empty();
        }
    }

    public List<Diagnostic> findings() {
        var findings = new ArrayList<Diagnostic>();
        guests.forEach((name, guest) -> {
            if (guest.isClockBehind()) {
                var what = "the clock of %s is %d s behind this host's";
                findings.add(Diagnostic.note(
                        what.formatted(name, guest.clockLag().toSeconds()), "run `labctl start`, which sets it"));
            }
        });
        if (engine == Engine.TURTLED) {
            findings.addAll(compareBuilds());
        }
        return findings;
    }

    private List<Diagnostic> compareBuilds() {
        var byBuild = new LinkedHashMap<String, List<String>>();
        var replaced = new ArrayList<String>();
        guests.forEach((name, guest) -> {
            if (!guest.build().equals(build)) {
                byBuild.computeIfAbsent(guest.build(), _ -> new ArrayList<>()).add(name);
            } else if (guest.runsReplacedProgram()) {
                replaced.add(name);
            }
        });
        var findings = new ArrayList<Diagnostic>();
        byBuild.forEach((other, names) -> findings.add(Diagnostic.note(
                "labctl is %s, but the programs on %s are %s"
                        .formatted(build, String.join(", ", names), other.isEmpty() ? "of an earlier build" : other),
                "run `vagrant provision` and `labctl restart`, which install this folder's and keep the keys")));
        if (!replaced.isEmpty()) {
            findings.add(Diagnostic.note(
                    "new programs are installed, but the old turtled still runs on " + String.join(", ", replaced),
                    "run `labctl restart`"));
        }
        return findings;
    }
}
