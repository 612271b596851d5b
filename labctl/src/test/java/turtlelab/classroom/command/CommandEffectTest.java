package turtlelab.classroom.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import turtlelab.api.AuthGrpc;
import turtlelab.api.ClusterGrpc;
import turtlelab.api.KVGrpc;
import turtlelab.api.LeaseGrpc;
import turtlelab.api.MaintenanceGrpc;
import turtlelab.classroom.incident.IncidentStep;
import turtlelab.etcdctl.EtcdctlLine;

/** Tests of the effects in the allow list, with the programs' own parsers. */
class CommandEffectTest {
    private static ParsedCommand parse(String line) {
        return ParsedCommand.ofRecorded(List.of(line.split(" ", -1)));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", textBlock = """
            status => OBSERVES
            --lab /tmp/x replace turtle3 => CHANGES_MEMBERS
            replace --help => META
            config turtle1 => OBSERVES
            config turtle1 --reset name => CHANGES_SETUP
            fault script flaky-network --show => OBSERVES
            fault list => OBSERVES
            what-if kill turtle1 => OBSERVES
            time => OBSERVES
            time deliver --all => MOVES_TIME
            check => RUNS_WORKLOAD
            check history.jsonl => NONE
            up --engine {engine} --nodes {size} => CHANGES_PROCESSES
            lesson check => META
            strat turtle1 => NONE
            curl http://127.0.0.2:2379/metrics => NONE
            ctl get put => READS_KEYS
            ctl --user … --endpoints {turtle1} put get 1 => WRITES_KEYS
            ctl put a b --no-such-flag => NONE
            ctl put --help => META
            ctl set /a b => WRITES_KEYS
            ctl get /a --quorum => READS_KEYS
            ctl member add n4 --force --peer-urls http://127.0.0.5:2380 => CHANGES_MEMBERS
            ctl elect job me => ADMINISTERS
            ctl elect job --listen => OBSERVES
            ctl elect job me --listen=false => ADMINISTERS
            etcdutl snapshot restore a.db => CHANGES_SETUP
            exec turtle1 -- ls => OBSERVES
            exec turtle1 -- /usr/bin/etcdctl defrag --cluster => ADMINISTERS
            """)
    void aLineHasTheEffectOfItsRow(String line, CommandEffect effect) {
        assertThat(parse(line).unwrapExec().effect()).isEqualTo(effect);
    }

    @Test
    void aMistypedCommandGetsTheSuggestionOfTheTerminal() {
        assertThatThrownBy(() -> LabctlSyntax.load().parse(List.of("strat", "turtle1")))
                .hasMessageContaining("labctl start");
    }

    @Test
    void anExceptionNamesAFlagOfItsCommand() {
        var flags = new TreeMap<>(EtcdctlLine.listCommands());
        flags.putAll(LabctlSyntax.load().listCommands());
        CommandRule.ALL.forEach((name, rule) -> assertThat(
                        rule.effect().exceptions().keySet())
                .as(name)
                .allMatch(it -> it.equals("operand") || flags.get(name).contains(it.substring(2))));
    }

    @Test
    void everyMethodIsOneOfTheApi() {
        var methods = Stream.of(
                        KVGrpc.getServiceDescriptor(),
                        LeaseGrpc.getServiceDescriptor(),
                        ClusterGrpc.getServiceDescriptor(),
                        MaintenanceGrpc.getServiceDescriptor(),
                        AuthGrpc.getServiceDescriptor())
                .flatMap(it -> it.getMethods().stream())
                .map(it -> it.getBareMethodName())
                .toList();
        CommandRule.ALL.forEach((name, rule) ->
                assertThat(methods).as(name).containsAll(rule.effect().methods()));
    }

    static Stream<String> listChanges() {
        return CommandRule.ALL.entrySet().stream()
                .filter(it ->
                        it.getValue().effect().usual().isChange() && it.getKey().matches("v[23] .*"))
                .map(Map.Entry::getKey);
    }

    @ParameterizedTest
    @MethodSource("listChanges")
    void everyWritingCommandIsAStep(String name) {
        var words = List.of(("ctl" + name.substring(2)).split(" ", -1));

        assertThat(new IncidentStep(0, words, 0).changes()).isTrue();
    }
}
