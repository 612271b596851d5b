package turtlelab.classroom.lesson.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.LessonRequirement;
import turtlelab.classroom.lesson.LessonSetup;
import turtlelab.classroom.lesson.LessonStep;
import turtlelab.classroom.store.LessonTarget;
import turtlelab.common.host.UserShell;
import turtlelab.drivers.exec.ShellCommand;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.EtcdBinary;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.ProgramLocator;
import turtlelab.labctl.lab.TracingHost;
import turtlelab.labctl.setting.EtcdFeature;
import turtlelab.labctl.tools.ToolVersion;

/** The programs that a lesson uses on this machine. */
public record LessonPrograms(ProgramLocator locator, Lesson lesson, LessonTarget target) {
    /** Why the lesson cannot run here, with the fix; empty if it can. */
    public Optional<String> obstacle() {
        if (target.onMachines() && !suitsMachines()) {
            return Optional.of("it needs local processes: leave out --driver, and add --seat 1 to keep the machines");
        }
        if (target.engine() == Engine.ETCD
                && !lesson.isIncident()
                && locator.onPath("etcd").isEmpty()) {
            return Optional.of("there is no etcd on the PATH: pass --engine etcd@3.5, or --engine turtled");
        }
        if (usesV2Discovery() && !has(EtcdFeature.V2_DISCOVERY)) {
            return Optional.of("this etcd no longer has --discovery: pass --engine etcd@3.6, or --engine turtled");
        }
        return lesson.needs().stream()
                .sorted()
                .filter(it -> !isMet(it))
                .map(LessonPrograms::advice)
                .findFirst();
    }

    /** Why the lesson cannot run here or on these machines, with the fix; empty if it can. */
    public Optional<String> obstacle(Optional<LiveLab> machines) {
        var obstacle = obstacle();
        if (obstacle.isPresent() || !target.onMachines()) {
            return obstacle;
        }
        int count = machines.map(it -> it.spec().nodes().size()).orElse(0);
        var advice = "it needs %d machines, and there are %d:" + " create them with %s`%s`, or leave out --driver";
        return lesson.setups()
                .map(LessonSetup::size)
                .filter(it -> it != count)
                .findFirst()
                .map(it -> advice.formatted(
                        it,
                        count,
                        count == 0 ? "" : "`vagrant destroy` and ",
                        UserShell.current().withVariable("TURTLES", it.toString(), "vagrant up")));
    }

    /** The releases whose installation would meet the lesson's unmet needs. */
    public List<ToolVersion> missingTools() {
        var names = new ArrayList<String>();
        if (lacks(LessonRequirement.KUBERNETES)) {
            names.add("kubernetes");
        }
        if (lacks(LessonRequirement.ETCD_UPGRADE) || lacks(LessonRequirement.ETCD_DOWNGRADE)) {
            names.addAll(List.of("etcd@3.5", "etcd@3.6"));
        } else if (lacks(LessonRequirement.REVISION_BUMP)) {
            names.add("etcd@3.5");
        }
        return names.stream().map(ToolVersion::parse).toList();
    }

    /** Why a step cannot run here although its lesson can, with the fix; empty if it can. */
    public Optional<String> obstacle(LessonStep step) {
        return step.needs().stream()
                .sorted()
                .filter(it -> !isMet(it))
                .map(LessonPrograms::advice)
                .findFirst();
    }

    private boolean lacks(LessonRequirement need) {
        return lesson.needs().contains(need) && !isMet(need);
    }

    private boolean suitsMachines() {
        return (lesson.isIncident() || target.engine() == Engine.TURTLED)
                && !lesson.needs().contains(LessonRequirement.LOCAL)
                && !lesson.uses("time")
                && lesson.setups()
                        .allMatch(it -> it.size() > 0
                                && it.serve().isEmpty()
                                && !it.needsEtcd()
                                && it.ruleOff().isEmpty());
    }

    private boolean isMet(LessonRequirement need) {
        return switch (need) {
            case TURTLED -> target.engine() == Engine.TURTLED;
            case LOCAL -> true;
            case DISK_FAULTS ->
                !runsEtcd()
                        || target.onMachines()
                        || TracingHost.ofThisMachine().findObstacle().isEmpty();
            case RESTORE, REVISION_BUMP -> !runsEtcd() || realEtcdutl().isPresent();
            case KUBERNETES ->
                Stream.of("kube-apiserver", "kubectl")
                        .allMatch(it -> locator.onPath(it).isPresent());
            case ETCD_UPGRADE, ETCD_DOWNGRADE -> !upgrade().isEmpty();
            case V2 -> has(EtcdFeature.V2_API);
        };
    }

    private static String advice(LessonRequirement need) {
        return switch (need) {
            case TURTLED, LOCAL -> "it needs features that only turtled has: pass --engine turtled";
            case DISK_FAULTS ->
                "on etcd it needs Linux with strace, and the permission to trace:"
                        + " install strace, or pass --engine turtled";
            case RESTORE -> "there is no etcdutl or etcdctl beside etcd: run `labctl tools install etcd`";
            case REVISION_BUMP ->
                "it needs etcd 3.5.10 or later with its etcdutl: pass --engine etcd@3.5, or --engine turtled";
            case KUBERNETES -> "it needs kube-apiserver and kubectl: run `labctl tools install kubernetes`";
            case ETCD_UPGRADE ->
                "it needs two consecutive minor versions of etcd: run `labctl tools install etcd@3.5 etcd@3.6`";
            case ETCD_DOWNGRADE -> "it needs etcd 3.5 and 3.6: run `labctl tools install etcd@3.5 etcd@3.6`";
            case V2 -> "this etcd no longer has the v2 API: pass --engine etcd@3.5, or --engine turtled";
        };
    }

    private boolean changesVersion() {
        return lesson.needs().contains(LessonRequirement.ETCD_UPGRADE)
                || lesson.needs().contains(LessonRequirement.ETCD_DOWNGRADE);
    }

    private boolean usesV2Discovery() {
        return lesson.setups().flatMap(it -> it.waiting().stream()).anyMatch(it -> it.containsKey("discovery"));
    }

    /** Whether the nodes' program has the feature. One that is not installed is reported elsewhere. */
    private boolean has(EtcdFeature feature) {
        return !runsEtcd() || etcd().map(it -> locator.inspect(it).has(feature)).orElse(true);
    }

    private boolean runsEtcd() {
        return target.engineOf(lesson.lessonSetup()) == Engine.ETCD;
    }

    /** The etcd that nodes begin with. */
    Optional<Path> etcd() {
        if (changesVersion()) {
            return upgrade().stream().map(EtcdBinary::path).findFirst();
        }
        var named = target.choice().binary().map(ToolVersion::parse);
        return named.map(it -> locator.find(it).stream())
                .orElseGet(() -> locator.allOnPath("etcd"))
                .filter(it -> !lesson.needs().contains(LessonRequirement.REVISION_BUMP)
                        || ProgramLocator.restoreToolBeside(it)
                                .filter(tool -> tool.endsWith("etcdutl"))
                                .isPresent())
                .findFirst();
    }

    /** The fix if its nodes run an etcd that is not installed; a start would offer the download. */
    public Optional<String> findMissingEtcd() {
        if (!runsEtcd() || etcd().isPresent()) {
            return Optional.empty();
        }
        var release = target.choice().binary().orElse("etcd@3.5");
        return Optional.of("there is no such etcd: run `labctl tools install %s`".formatted(release));
    }

    /** The programs of other projects that it needs, as far as they are installed. */
    public List<Path> realPrograms() {
        var all = new ArrayList<Path>();
        if (lesson.setups().anyMatch(it -> target.engineOf(it) == Engine.ETCD)) {
            for (var etcd : Stream.concat(etcd().stream(), newerEtcd().map(EtcdBinary::path).stream())
                    .toList()) {
                Stream.of("etcd", "etcdctl", "etcdutl")
                        .map(etcd::resolveSibling)
                        .filter(it -> Files.isExecutable(it) && !ProgramLocator.isBundled(it))
                        .forEach(all::add);
            }
        }
        if (lesson.needs().contains(LessonRequirement.KUBERNETES)) {
            Stream.of("kube-apiserver", "kubectl")
                    .flatMap(it -> locator.onPath(it).stream())
                    .forEach(all::add);
        }
        return all;
    }

    /** An etcd and its next minor version; empty if the lesson needs none or one is missing. */
    List<EtcdBinary> upgrade() {
        if (!changesVersion()) {
            return List.of();
        }
        var all = locator.allOnPath("etcd").map(locator::inspect).toList();
        boolean goesBack = lesson.needs().contains(LessonRequirement.ETCD_DOWNGRADE);
        for (var older : all) {
            for (var newer : all) {
                boolean suits = !goesBack || (older.has(EtcdFeature.V2_API) && newer.has(EtcdFeature.DOWNGRADE));
                if (suits
                        && newer.version().withoutPatch().equals(older.version().nextMinor())) {
                    return List.of(older, newer);
                }
            }
        }
        return List.of();
    }

    private Optional<EtcdBinary> newerEtcd() {
        return upgrade().stream().skip(1).findFirst();
    }

    /** etcd's own client; empty if only ours is installed. */
    Optional<Path> realEtcdctl() {
        var own = target.choice()
                .binary()
                .flatMap(_ -> etcd())
                .map(it -> it.resolveSibling("etcdctl"))
                .filter(Files::isExecutable);
        return own.isPresent()
                ? own
                : locator.allOnPath("etcdctl")
                        .filter(it -> !ProgramLocator.isBundled(it))
                        .findFirst();
    }

    /** The restore tool of the nodes' etcd; empty for turtled. */
    Optional<Path> realEtcdutl() {
        return runsEtcd() ? etcd().flatMap(ProgramLocator::restoreToolBeside) : Optional.empty();
    }

    /** The placeholders that name programs. */
    Map<String, String> placeholders() {
        var values = new HashMap<String, String>();
        values.put("engine", target.choice().toString());
        values.put("etcdutl", etcdutlAsTyped());
        var pair = upgrade();
        if (!pair.isEmpty()) {
            values.put("older-etcd", pair.getFirst().path().toString());
            values.put("older-version", pair.getFirst().version().majorMinor());
            values.put("newer-etcd", pair.getLast().path().toString());
            values.put("newer-version", pair.getLast().version().majorMinor());
        }
        return values;
    }

    /** Each engine has its own, and the first on the PATH may be the other's. */
    private String etcdutlAsTyped() {
        var first = locator.onPath("etcdutl");
        return realEtcdutl()
                .map(it -> first.equals(Optional.of(it))
                        ? "etcdutl"
                        : ShellCommand.of(it.toString()).commandLine())
                .orElseGet(() -> first.filter(ProgramLocator::isBundled).isPresent() ? "etcdutl" : "labctl etcdutl");
    }
}
