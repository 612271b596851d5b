package turtlelab.labctl.teach.lesson;

import java.util.Optional;
import turtlelab.classroom.lesson.Lesson;
import turtlelab.classroom.lesson.LessonSetup;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.LabFile;
import turtlelab.labctl.lab.LiveLab;

/** The checks before a lesson replaces a lab. They change nothing. */
record LessonStartGuard(LessonHost host) {
    /**
     * Throws {@link LabException} if the lesson cannot run, or data might be lost.
     *
     * @param replace the learner's consent to lose the lab's data
     */
    void check(Lesson lesson, LessonTarget target, boolean replace) {
        var machines = host.machines();
        var obstacle =
                new LessonPrograms(host.programs(), lesson, target)
                        .obstacle()
                        .or(
                                () ->
                                        target.onMachines()
                                                ? sizeObstacle(lesson, machines)
                                                : Optional.empty());
        if (obstacle.isPresent()) {
            throw LabException.invalid(
                    "the lesson %s cannot start, since %s"
                            .formatted(lesson.name(), obstacle.get()));
        }
        if (replace) {
            return;
        }
        if (machines.isPresent() && !target.onMachines()) {
            throw LabException.refused(
                    "this lab runs on VMs, and a local lesson would destroy its machines: pass"
                            + " --driver vagrant to use them, --seat 1 to leave them alone, or"
                            + " --replace to destroy them");
        }
        var foreign =
                host.existingLab()
                        .filter(
                                it ->
                                        host.folder().saved(LessonChecker.OWNER_KEY).isEmpty()
                                                && !isEmpty(it));
        if (foreign.isPresent()) {
            throw LabException.refused(
                    ("a lab that no lesson created exists here (%s), and may hold your keys:"
                                    + " pass --replace%s")
                            .formatted(
                                    foreign.get().lab().names(),
                                    target.onMachines()
                                            ? ", which deletes the data on its machines"
                                            : ", or run `labctl down`; both remove its data"));
        }
    }

    private static Optional<String> sizeObstacle(Lesson lesson, Optional<LiveLab> machines) {
        int count = machines.map(it -> it.lab().nodes().size()).orElse(0);
        return lesson.setups()
                .map(LessonSetup::size)
                .filter(it -> it != count)
                .findFirst()
                .map(
                        it ->
                                ("it needs %d machines, and there are %d: create them with"
                                                + " `TURTLES=%d vagrant up`, or leave out --driver")
                                        .formatted(it, count, it));
    }

    /** Whether the lab is cheap to recreate and every node reports that it never held a key. */
    private static boolean isEmpty(LiveLab lab) {
        return lab.lab().driver().equals(LabFile.defaults().driver())
                && lab.lab().nodes().stream().allMatch(node -> isEmpty(lab, node));
    }

    private static boolean isEmpty(LiveLab lab, NodeSpec node) {
        var client = lab.client(node);
        return client.status().toOptional().filter(it -> it.revision() <= 1).isPresent()
                && client.v2("")
                        .toOptional()
                        .filter(it -> it.findValue("nodes") == null)
                        .isPresent();
    }
}
