package turtlelab.classroom.lesson.observe;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.check.CheckKeyword;
import turtlelab.classroom.lesson.check.LabFact;
import turtlelab.classroom.slowmotion.TimeController;
import turtlelab.common.labclock.ClockSpeed;
import turtlelab.common.labclock.RaftStatusReport;
import turtlelab.labctl.fault.relay.MessageEvent;
import turtlelab.labctl.lab.LiveLab;

/** A collector of the {@link LabFact}s about Raft and slow motion, for a lesson that needs them. */
record RaftFactCollector(LiveLab lab, Lesson lesson) {
    private static final List<CheckKeyword> KEYWORDS = List.of(
            CheckKeyword.TIME,
            CheckKeyword.ROLE,
            CheckKeyword.ENTRY,
            CheckKeyword.HELD,
            CheckKeyword.VIOLATED,
            CheckKeyword.DEPOSED,
            CheckKeyword.NEWER_THAN);

    void addTo(Map<String, String> facts) throws InterruptedException {
        if (KEYWORDS.stream().noneMatch(lesson::checks) && !lesson.uses("time")) {
            return;
        }
        var time = new TimeController(lab);
        facts.put(LabFact.TIME.key(), lab.faultDaemon().pace() == ClockSpeed.HAND ? "paused" : "running");
        // Messages are read first, so that one that arrives meanwhile is seen twice rather than not at all.
        var pending = lab.faultDaemon().isRunning() && lesson.checks(CheckKeyword.IN_TRANSIT)
                ? time.inTransit()
                : List.<MessageEvent>of();
        time.nodes().forEach((node, report) -> addNode(facts, node, report));
        for (var key : lesson.values(CheckKeyword.ENTRY)) {
            long appends =
                    pending.stream().filter(it -> endsWith(it, key, facts)).count();
            facts.put(LabFact.IN_TRANSIT.key(key), String.valueOf(appends));
        }
        if (lab.faultDaemon().isRunning()) {
            var kinds = new HashMap<String, Set<String>>();
            time.held()
                    .forEach(it -> kinds.computeIfAbsent(it.link().from(), _ -> new TreeSet<>())
                            .add(it.kind()));
            kinds.forEach((node, it) -> facts.put(LabFact.HELD.key(node), String.join(" ", it)));
        }
    }

    private static boolean endsWith(MessageEvent message, String key, Map<String, String> facts) {
        return message.entries() > 0
                && String.valueOf(message.index())
                        .equals(facts.get(LabFact.ENTRY_INDEX.key(message.link().from(), key)));
    }

    private void addNode(Map<String, String> facts, String node, RaftStatusReport report) {
        facts.put(LabFact.ROLE.key(node), report.standing().office().label());
        facts.put(LabFact.LAST_INDEX.key(node), String.valueOf(report.log().last()));
        facts.put(LabFact.COMMIT_INDEX.key(node), String.valueOf(report.log().commit()));
        facts.put(LabFact.TERM.key(node), String.valueOf(report.standing().term()));
        var keys = lesson.values(CheckKeyword.ENTRY);
        for (var entry : report.log().entries()) {
            facts.put(LabFact.LAST_TERM.key(node), String.valueOf(entry.term()));
            if (lesson.checks(CheckKeyword.VIOLATED)) {
                facts.put(LabFact.ENTRY.key(node, String.valueOf(entry.index())), entry.term() + " " + entry.key());
            }
            if (keys.contains(entry.key())) {
                facts.put(LabFact.ENTRY_INDEX.key(node, entry.key()), String.valueOf(entry.index()));
            }
        }
    }
}
