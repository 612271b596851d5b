package turtlelab.drivers.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import turtlelab.drivers.api.NodeSpec;

/** Checks the examples in {@code labs} against AWS's rules, without API calls. */
class CloudProfileTest {
    private static final Path LABS = Path.of("../../labs");

    private final CloudProfile example = CloudProfile.loadNearest(LABS);

    @Test
    void theUsualAddressesAreReservedAndThoseOfTheExampleAreNot() {
        assertThatThrownBy(() -> example.checkAddress(new NodeSpec("a", "127.0.0.2", "10.0.0.3")))
                .hasMessageContaining("AWS reserves 10.0.0.3");
        assertThat(LABS.resolve("cloud-lab.yaml")).content().contains("vm: 10.0.0.11");
        example.checkAddress(new NodeSpec("a", "127.0.0.2", "10.0.0.11"));
    }

    @Test
    void theExampleLetsLabctlInFromOutside() {
        assertThat(example.publicAddress()).contains(true);
        assertThat(LABS.resolve("cloud.yaml")).content().contains("22, 2379 and 2380 from here");
    }
}
