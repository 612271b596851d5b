package turtlelab.classroom.lesson.format;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The allow list of flags in a lesson's commands. A flag that is not listed is refused. */
record LessonFlagPolicy(LessonScope scope, String command) {
    private static final Set<String> SWITCHES = words("""
                    --all --allow-destructive --clients --cluster --controllers --count-only --debug
                    --detail --dir --dry-run --explain --export --force --force-new-cluster
                    --from-key --give-up --help --hex --ignore-lease --ignore-value --json --keys
                    --keys-only --kinds --learner --mark-compacted --no-learner --no-password
                    --no-sync --once --one-by-one --physical --prefix --prev-kv --print-value-only
                    --progress-notify --quorum --random --recursive --replace --scripts --show
                    --skip-hash-check --sort --ssl --tls --verbose --voter --with-index -h -p -r
                    """);
    private static final Set<String> WITH_VALUE = words("""
                    --add --as --bump-revision --cluster-size --command-timeout --consistency --days
                    --dead-after --delay --dial-timeout --dns-timeout --domain --down --drop-every
                    --engine --every --expect --fail-every --for --format --from-literal --hosts
                    --initial-cluster-token --inject-anomaly --interval --jitter --join-strategy
                    --lease --limit --members --name --namespace --negative-ttl --new-user-password
                    --nodes --one-way --order --password --propagation --recovery --relay --remove
                    --remove-dead --request-timeout --rev --seed --service-name --size --sort-by
                    --stale --stale-for --swap-with-index --swap-with-value --tail --timeout
                    --token-ttl --total-timeout --ttl --user --wait --with-value --workload
                    --write-out -n -w
                    --sin
                    """);
    private static final Set<String> ADDRESSES = words("""
                    --advertise --discovery --dns-server --endpoint --endpoints
                    --initial-advertise-peer-urls --initial-cluster --listen --peer-urls --peers
                    --seeds --server -C
                    """);

    static Set<String> words(String text) {
        return Collections.unmodifiableSet(new TreeSet<>(List.of(text.strip().split("\\s+", -1))));
    }

    /** Checks all flags, and returns the other arguments. */
    List<String> operands(List<String> args) {
        var operands = new ArrayList<String>();
        for (var rest = new ArrayDeque<>(args); !rest.isEmpty(); ) {
            var arg = rest.remove();
            var parts = arg.split("=", 2);
            if (!isFlag(arg)) {
                operands.add(arg);
            } else if (!isSwitch(parts[0], operands)) {
                // A flag is never taken for a value, so that none goes unchecked.
                boolean follows = !rest.isEmpty() && !isFlag(rest.element());
                if (parts.length == 1 && !follows && WITH_VALUE.contains(arg)) {
                    throw new RefusedLineException("write the value as " + arg + "=VALUE");
                }
                check(parts[0], parts.length > 1 ? parts[1] : follows ? rest.remove() : "");
            }
        }
        return operands;
    }

    private static boolean isFlag(String arg) {
        return arg.matches("(?s)-\\D.*");
    }

    private boolean isSwitch(String flag, List<String> before) {
        if (command.matches("ctl|etcdctl|etcdutl") && before.isEmpty()) {
            // Any other would swallow the next word, and hide the real subcommand from us.
            return flag.matches("--debug|--hex|--help") || (command.equals("ctl") && flag.equals("--no-sync"));
        }
        return switch (flag) {
            case "--clients", "--prefix" -> !command.equals("check");
            case "--", "--interactive", "-i" ->
                command.matches("ctl|etcdctl") && before.getFirst().matches("put|get|del|set|txn|user");
            default -> SWITCHES.contains(flag);
        };
    }

    private void check(String flag, String value) {
        switch (flag) {
            case "--lab", "--seat" ->
                throw new RefusedLineException("a lesson acts on the learner's lab: leave out --lab and --seat");
            case "--data-dir", "--data-from", "--history", "--html" -> scope.checkFile(value);
            case "--cacert", "--cert", "--key" -> scope.checkCertificate(value);
            case "--faults" -> checkScript(value);
            case "--from" -> {
                if (command.equals("dns")) {
                    scope.checkAddresses(value);
                } else {
                    scope.checkFile(value);
                }
            }
            case "--set" -> {
                var parts = value.replaceFirst("^turtle\\d:", "").split("=", 2);
                scope.checkSetting(parts[0], parts.length > 1 ? parts[1] : "");
            }
            default -> {
                if (ADDRESSES.contains(flag)) {
                    scope.checkAddresses(value);
                } else if (!allows(flag, value)) {
                    throw RefusedLineException.beyondTheLab(flag);
                }
            }
        }
    }

    private boolean allows(String flag, String value) {
        return switch (flag) {
            case "--binary" -> !value.isEmpty() && value.equals(scope.newerEtcd());
            case "--driver" -> value.equals("local");
            case "--discovery-srv" -> command.equals("join") && value.endsWith(".test");
            case "--raw" -> value.matches("/api/v1/namespaces/[a-z-]+/(configmaps|secrets)[\\w?=&/-]*");
            case "-o", "--output" -> value.matches("[a-z]+");
            case "--clients", "--prefix" -> command.equals("check");
            default -> WITH_VALUE.contains(flag);
        };
    }

    /** A fault script is built in, or a file of the lesson. */
    void checkScript(String name) {
        if (!name.matches("[a-z0-9-]+")) {
            scope.checkFile(name);
        }
    }
}
