package turtlelab.labctl.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.drivers.local.LocalDriver;

class SharedLoopbackTest {
    private static final SharedLoopback MAC = new SharedLoopback("127.0.0.1"::equals);

    private static List<String> clientUrls(LabSpec lab) {
        var driver = new LocalDriver(Path.of("unused"));
        return lab.nodes().stream()
                .map(it -> NodeUrls.of(lab, driver, it).client())
                .toList();
    }

    @Test
    void eachNodeGetsItsOwnPortsAndSoDoesALaterOne() {
        assertThat(clientUrls(MAC.applyTo(LabFile.defaults()).withNodes(4)))
                .containsExactly(
                        "http://127.0.0.1:12379",
                        "http://127.0.0.1:12381",
                        "http://127.0.0.1:12383",
                        "http://127.0.0.1:12385");
    }

    @Test
    void existingAliasesStayInUse() {
        var twoAliases = new SharedLoopback(Set.of("127.0.0.2", "127.0.0.3")::contains);
        assertThat(clientUrls(twoAliases.applyTo(LabFile.defaults())))
                .containsExactly("http://127.0.0.2:2379", "http://127.0.0.3:2379", "http://127.0.0.1:12383");
    }

    @ParameterizedTest
    @ValueSource(strings = {"nodes: [{local: 127.0.1.2}]", "nodes: [{local: 127.0.0.7}]", "driver: vagrant"})
    void chosenAddressesAndOtherDriversStayAsTheyAre(String yaml) {
        var lab = LabFile.parse("lab.yaml", yaml);
        assertThat(MAC.applyTo(lab)).isEqualTo(lab);
    }

    @Test
    void theRecordKeepsThePortsAndIsUnchangedWithoutThem() throws IOException {
        var lab = MAC.applyTo(LabFile.defaults());
        assertThat(LabRecord.parse(LabRecord.format(lab))).isEqualTo(lab);
        assertThat(LabRecord.format(LabFile.defaults())).doesNotContain("share");
    }

    @Test
    void noTwoLabsOrServicesHaveAPortInCommon() {
        var labs = new ArrayList<>(List.of(LabFile.defaults()));
        var ports = new ArrayList<>(SharedLoopback.temporaryBlocks());
        for (int seat = 1; seat <= Seat.LAST; seat++) {
            labs.add(new Seat(seat).applyTo(LabFile.defaults()));
            for (int usual : List.of(2379, 5353, 8087)) {
                ports.add(SharedLoopback.servicePort(SharedLoopback.seatBlock(seat), usual));
            }
        }
        for (var lab : labs) {
            for (var node : MAC.applyTo(lab.withNodes(20)).nodes()) {
                RelayMode.ALL.of(lab.portsOf(node)).forEach(it -> ports.addAll(List.of(it, RelayMode.backendPort(it))));
            }
        }
        assertThat(ports).doesNotHaveDuplicates().allMatch(it -> it < 49_152);
    }
}
