package turtlelab.labctl.fault.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FaultSpecTest {
    private static final TargetResolver FIVE = new TargetResolver(List.of("c", "a", "b", "d", "e"));
    private static final TargetResolver WITH_CLIENT = new TargetResolver(List.of("a", "b"), List.of("app"));

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
partition leader|rest, for 15s; partition c | a,b,d,e
Partition a, b / c; partition a,b | c
partition follower; partition a | b,c,d,e
delay 5ms a --jitter=1ms; delay a 5ms --jitter 1ms
loss followers one-way in; loss a,b,d,e 20% --one-way in
clock-offset leader -10m, force; clock-offset c -10m
bridge; bridge c,a,b | b,d,e
dns-slow; dns-slow 2s
""")
    void rolesBecomeNames(String written, String resolved) {
        assertThat(FIVE.fault(FaultSpec.parse(written), 1, 0).words()).isEqualTo(resolved);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
isolate a --one-way in; ba ca da ea
isolate a --one-way out --clients; a(clients) ab ac ad ae
delay a / b; ab ba
halves; ab ad ae ba bc cb cd ce da dc ea ec
bridge; ad ae cd ce da dc ea ec
ring; ad ae bc be cb cd da dc ea eb
""")
    void theExpectedLinksAreAffected(String written, String links) {
        assertThat(FIVE.fault(FaultSpec.parse(written), 1, 0).links())
                .extracting(it -> it.from() + it.to())
                .containsExactlyInAnyOrder(links.split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
isolat a; did you mean 'isolate'?
kill leder; did you mean 'leader'?
kill; expected: kill NODES
halves a; expected: halves
kill a --jitter 1s; kill takes no --jitter
kill a --fur 1s; did you mean 'for'?
kill a for 30; --for 30: use a time
loss a 120%; use a share
isolate a --one-way sideways; use one of in, out
partition all; would affect nothing
""")
    void anInvalidSpecIsReportedWithItsFix(String written, String fix) {
        assertThatThrownBy(() -> FIVE.fault(FaultSpec.parse(written), 1, 0))
                .isInstanceOf(InvalidFaultException.class)
                .hasMessageContaining(fix);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "isolate app; app>a a>app app>b b>app",
                "partition app / b; app>b b>app",
                "partition app; app>a a>app app>b b>app",
                "delay app / leader 1s --one-way in; a>app"
            })
    void aFaultOfAClientSparesThePeers(String written, String links) {
        assertThat(WITH_CLIENT.fault(FaultSpec.parse(written), 1, 0).links())
                .map(it -> it.from() + ">" + it.to())
                .containsExactly(links.split(" ", -1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill app", "isolate app,a", "partition a / app", "isolate app --clients"})
    void aClientTakesOnlyNetworkFaultsAndComesFirst(String written) {
        assertThatThrownBy(() -> WITH_CLIENT.fault(FaultSpec.parse(written), 1, 0))
                .hasMessageContaining("comes first");
    }

    @Test
    void thePrefixOfAnOutageKeepsItsCase() {
        assertThat(FaultSpec.parse("Silence App, change-keys /My/Keys/, FOR 5s").describe())
                .isEqualTo("silence app --change-keys /My/Keys/");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "silence",
                "silence one,two",
                "silence app / turtle1",
                "silence app --one-way in",
                "silence app --change-keys",
                "expire-leases app --for 5s",
                "isolate app --change-keys a/"
            })
    void anOutageTakesOneClientAndOnlyItsOwnOptions(String text) {
        assertThatThrownBy(() -> FaultSpec.parse(text)).isInstanceOf(InvalidFaultException.class);
    }
}
