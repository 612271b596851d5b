package turtlelab.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import turtlelab.etcdctl.flag.CtlException;

class EtcdctlApiTest {

    private static EtcdctlApi api(String line) {
        var words = List.of(line.split(" "));
        return EtcdctlApi.infer(words, CommandLocator.of(words));
    }

    @Test
    void commandsOfOneApiChooseIt() {
        assertThat(api("--endpoints http://h:1 cluster-health")).isEqualTo(EtcdctlApi.V2);
        assertThat(api("set one uno")).isEqualTo(EtcdctlApi.V2);
        assertThat(api("put one uno")).isEqualTo(EtcdctlApi.V3);
    }

    @Test
    void sharedCommandsAreV3UnlessTheirFormIsV2() {
        assertThat(api("get one")).isEqualTo(EtcdctlApi.V3);
        assertThat(api("-o extended get one")).isEqualTo(EtcdctlApi.V2);
        assertThat(api("member list")).isEqualTo(EtcdctlApi.V3);
        assertThat(api("member add n http://h:2380")).isEqualTo(EtcdctlApi.V2);
        assertThat(api("member add n --peer-urls http://h:2380")).isEqualTo(EtcdctlApi.V3);
        assertThat(api("member add n --peer-urls=http://h:2380")).isEqualTo(EtcdctlApi.V3);
    }

    @Test
    void aFlagThatOnlyOneApiHasChoosesIt() {
        assertThat(api("watch k")).isEqualTo(EtcdctlApi.V3);
        assertThat(api("watch --forever k")).isEqualTo(EtcdctlApi.V2);
        assertThat(api("watch -r k")).isEqualTo(EtcdctlApi.V2);
        assertThat(api("watch --prefix k")).isEqualTo(EtcdctlApi.V3);
        assertThat(api("watch k -- cmd --forever")).isEqualTo(EtcdctlApi.V3);
        assertThat(api("get --quorum k")).isEqualTo(EtcdctlApi.V2);
        assertThat(api("user grant --roles r u")).isEqualTo(EtcdctlApi.V2);
        assertThat(api("user grant-role u r")).isEqualTo(EtcdctlApi.V3);
        assertThat(api("user add u")).isEqualTo(EtcdctlApi.V3);
    }

    @Test
    void aFlagValueIsNotACommand() {
        assertThat(api("--endpoints set get one")).isEqualTo(EtcdctlApi.V3);
        assertThat(api("--endpoints=set get one")).isEqualTo(EtcdctlApi.V3);
    }

    @Test
    void theEnvironmentDecidesAndMustBeKnown() {
        assertThat(EtcdctlApi.fromEnvironment(Map.of("ETCDCTL_API", "2"))).contains(EtcdctlApi.V2);
        assertThat(EtcdctlApi.fromEnvironment(Map.of())).isEmpty();
        assertThatThrownBy(() -> EtcdctlApi.fromEnvironment(Map.of("ETCDCTL_API", "4")))
                .isInstanceOf(CtlException.class)
                .hasMessage("unsupported API version 4");
    }
}
