package turtlelab.classroom.slowmotion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.drivers.api.HostTools;
import turtlelab.labctl.fault.SupportedFaults;
import turtlelab.labctl.fault.model.FaultKind;
import turtlelab.labctl.lab.LabEngine;
import turtlelab.labctl.lab.LabFile;
import turtlelab.labctl.lab.LabFolder;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.action.RestoreAction;

/** Generates the manual's table of features by driver; {@code -Ddocs.update} writes it. */
class DriverTableTest {

    private static final Path PAGE = Path.of("../docs/guide/machines.md");
    private static final List<String> DRIVERS = List.of("local", "netns", "docker", "vagrant", "cloud");

    @TempDir
    Path folder;

    @Test
    void theManualListsWhatEachDriverAllows() throws IOException {
        assumeTrue(
                "root".equals(System.getProperty("user.name"))
                        && HostTools.findMissing(System.getenv(), "nft", "nsenter")
                                .isEmpty(),
                "the table shows drivers as root, with nft and nsenter");
        Files.copy(Path.of("../labs/cloud.yaml"), folder.resolve("cloud.yaml"));
        var page = Files.readString(PAGE);
        if (Boolean.getBoolean("docs.update")) {
            page = page.replaceFirst("(?m)^\\| feature .*\n(\\|.*\n)*", table());
            Files.writeString(PAGE, page);
        }
        assertThat(page).as("run this test with -Ddocs.update").contains(table() + "\n");
    }

    private String table() {
        var rows = new ArrayList<String>();
        rows.add("feature | `" + String.join("` | `", DRIVERS) + "`");
        rows.add("---" + " | ---".repeat(DRIVERS.size()));
        rows.add(row("`--engine etcd`", lab -> LabEngine.isEtcdPossibleOn(lab.driver())));
        rows.add(row("`up --from`", lab -> RestoreAction.isPossibleOn(lab.driver())));
        rows.add(row(
                "Raft logs in `view`",
                lab -> InspectorConnection.isAvailable(lab, lab.spec().node("turtle1"))));
        rows.add(row("slow motion, messages in `view`", lab -> SlowMotionMessages.isPossibleOn(lab.driver())));
        var faults = new LinkedHashMap<String, List<String>>();
        for (var kind : FaultKind.values()) {
            faults.computeIfAbsent(row("", lab -> new SupportedFaults(lab).supports(kind)), _ -> new ArrayList<>())
                    .add("`" + kind.label() + "`");
        }
        faults.forEach((cells, kinds) -> rows.add("fault " + String.join(", ", kinds) + cells));
        return "| " + String.join(" |\n| ", rows) + " |\n";
    }

    private String row(String feature, Predicate<LiveLab> allows) {
        var state = new LabFolder(folder.resolve(".lab"));
        return DRIVERS.stream()
                .map(name -> LiveLab.on(LabFile.defaults().withDriver(name), state))
                .map(lab -> allows.test(lab) ? " | yes" : " | no")
                .collect(Collectors.joining("", feature, ""));
    }
}
