package turtlelab.classroom.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.classroom.console.TypedCommand;
import turtlelab.classroom.console.TypedCommandParser;
import turtlelab.classroom.store.BuiltInLessons;
import turtlelab.etcdctl.EtcdctlLine;
import turtlelab.labctl.lab.ProgramLocator;

/** Tests of the command box's allow list, against the programs' own parsers. */
class AllowListTest {
    private static final LessonScope SCOPE = new LessonScope(
            it -> it.matches("127\\.1\\.7\\.[1-9](:\\d+)?"), "/seat/scratch", "/seat/certs", List.of("/opt/etcd"));
    private static final AllowList POLICY = new AllowList(CommandProfile.SEAT, SCOPE);

    private static List<String> check(String line) {
        var words = TypedCommandParser.parse(line).getLast().stages().getLast();
        return POLICY.check(TypedCommand.toArgs(words), "", Map.of()).args();
    }

    private static Map<String, List<String>> listCommands() {
        var all = new TreeMap<>(EtcdctlLine.listCommands());
        all.putAll(LabctlSyntax.load().listCommands());
        return all;
    }

    @Test
    void everyCommandAndEveryFlagOfAnAllowedOneIsClassified() {
        var missing = new ArrayList<String>();
        listCommands().forEach((name, flags) -> {
            var rule = CommandRule.ALL.get(name);
            if (rule == null) {
                missing.add(name);
            } else if (rule.isListed()) {
                flags.stream()
                        .filter(it -> !rule.flags().containsKey(it))
                        .forEach(it -> missing.add(name + " --" + it));
            }
        });

        assertThat(missing).as("add these to allow-list.txt").isEmpty();
    }

    @Test
    void thePolicyNamesOnlyWhatExists() {
        var all = listCommands();
        var flags = all.values().stream().flatMap(List::stream).collect(Collectors.toSet());

        CommandRule.ALL.forEach((name, rule) -> {
            if (!name.matches("(kubectl|box) .*|variables|gateway")) {
                assertThat(all).containsKey(name);
                assertThat(rule.flags().keySet()).isSubsetOf(flags);
            }
            for (var profile : CommandProfile.values()) {
                assertThat(rule.allowedFlags(profile)).doesNotContain("--lab", "--seat");
                assertThat(rule.operands()).allMatch(it -> it.rule(profile) != null);
            }
        });
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '^', textBlock = """
                    etcdctl lock job reboot => 'reboot' of `etcdctl lock` is not allowed
                    etcdctl lock job -- reboot => 'reboot' of `etcdctl lock` is not allowed
                    etcdctl watch a -- reboot => could reach beyond your lab
                    etcdctl wat a -- reboot => could reach beyond your lab
                    labctl ctl exec-watch /a -- reboot => could reach beyond your lab
                    labctl exec turtle1 id => labctl may run: add, auto
                    labctl test => could reach beyond your lab
                    labctl up --binary /bin/id => `labctl up` may have:
                    labctl restart turtle1 --binary /bin/id => the etcd that the lesson names
                    labctl up --set data-dir=/tmp => can change only
                    labctl up --set turtle1:log-outputs=x => can change only
                    labctl up --nodes 7 => at most 6
                    labctl --seat 8 status => --seat and --lab are not allowed
                    labctl status --lab /other => --seat and --lab are not allowed
                    labctl ctl --password --seat=7 help lock a reboot => --seat and --lab
                    labctl start turtle1 --timeout 3600 => at most 5m
                    labctl fault script secrets.json => can only be built in
                    labctl dns records --server 127.1.7.2 => with its port
                    labctl dns records --server a.example=127.1.7.2:53 => not an address
                    labctl up --driver netns => --driver is not allowed
                    labctl up --from ../8/backup.db => outside your folder
                    labctl lesson start /tmp/own => plain word
                    etcdctl snapshot save /tmp/x => outside your folder
                    etcdctl snapshot save a/../../x => outside your folder
                    etcdutl snapshot restore a.db => needs --data-dir
                    etcdutl defrag --data-dir x => etcdutl may run
                    etcdctl --cacert /etc/shadow get a => not a certificate of your lab
                    etcdctl --endpoints 127.1.8.2:2379 get a => not an address of your lab
                    etcdctl --endpoints 127.1.8.2:2379 --endpoints 127.1.7.2:2379 get a => 127.1.8
                    etcdctl --endpoints 127.1.7.2:2379,127.1.8.2:2379 get a => not an address
                    etcdctl --endpoints http://127.1.7.2:2379@127.1.8.2 get a => not an address
                    etcdctl member add x --peer-urls http://127.1.8.2:2380 => not an address
                    etcdctl member update 1f --peer-urls=http://127.1.8.2:2380 => not an address
                    etcdctl set /a x=http://127.1.8.2:2380 => not an address
                    etcdctl make-mirror 127.1.8.2:2379 => could reach beyond your lab
                    etcdctl get a; id => 'id' is not a command of this box
                    etcdctl put a $(id) => no shell reads this line
                    bash -c id => 'bash' is not a command of this box
                    """)
    void refuses(String line, String reason) {
        assertThatThrownBy(() -> check(line))
                .isInstanceOf(RefusedLineException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void aPlainFileNameIsInTheScratchFolder() {
        assertThat(check("etcdctl snapshot save backup.db")).endsWith("/seat/scratch/backup.db");
        assertThat(check("labctl start turtle1 --data-from=./one")).endsWith("--data-from=/seat/scratch/one");
    }

    @Test
    void everyCommandInTheTextOfALessonIsAllowed() {
        var refused = new ArrayList<String>();
        var lines = BuiltInLessons.of(ProgramLocator.ofThisMachine(Map.of())).sources().stream()
                .flatMap(it -> it.parse().steps().stream())
                .flatMap(it ->
                        Pattern.compile("(?m)^\\* `([^`]+)`").matcher(it.text()).results())
                .map(it -> expand(it.group(1)))
                .filter(it -> !it.matches("curl .*"))
                .toList();
        for (var line : lines) {
            try {
                var _ = check(line);
            } catch (RefusedLineException e) {
                refused.add(line + ": " + e.getMessage());
            }
        }

        assertThat(lines).hasSizeGreaterThan(100);
        assertThat(refused).isEmpty();
    }

    private static String expand(String line) {
        return line.replace("{etcdutl}", "etcdutl")
                .replace("{engine}", "etcd")
                .replaceAll("http://\\{[^ ]*", "http://127.1.7.1:7000")
                .replace("{scratch}", SCOPE.scratch())
                .replace("{certs}", SCOPE.certs())
                .replace("{newer-etcd}", SCOPE.binaries().getLast())
                .replace("{older-etcd}", SCOPE.binaries().getFirst())
                .replaceAll("\\{[\\w-]+\\.name}", "turtle1")
                .replaceAll(
                        "\\{(turtle\\d|leader|follower|replica|endpoints|peers|[\\w-]+\\.peer)}",
                        "http://127.1.7.2:2379")
                .replaceAll("\\{[\\w.-]+}", "1");
    }

    @Test
    void completionOffersOnlyWhatIsAllowed() {
        var completer = new CommandCompleter(CommandProfile.SEAT, List.of("turtle1"));

        assertThat(completer.complete("etcdctl member a")).containsExactly("add");
        assertThat(completer.complete("labctl ctl get a --pre")).containsExactly("--prefix");
        assertThat(completer.complete("labctl kill t")).containsExactly("turtle1");
        assertThat(completer.complete("labctl e")).containsExactly("env");
        assertThat(completer.complete("labctl up --b")).containsExactly("--bump-revision");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "labctl fault add partition turtle1 '|' turtle2",
                "labctl restart turtle1 --set quota-backend-bytes=",
                "labctl check --for 1m30s",
                "etcdctl put user_mgmt http://db.example",
                "printf 'http://db.example' | etcdctl put db"
            })
    void allows(String line) {
        assertThatCode(() -> check(line)).doesNotThrowAnyException();
    }
}
