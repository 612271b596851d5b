package turtlelab.labctl.teach.lesson;

import turtlelab.classroom.lesson.LessonSetup;
import turtlelab.labctl.lab.Engine;

/**
 * Where a learner runs lessons.
 *
 * @param engine for labs whose lesson does not choose one
 * @param onMachines whether the existing Vagrant machines are used
 */
public record LessonTarget(Engine engine, boolean onMachines) {
    public static final LessonTarget DEFAULT = new LessonTarget(Engine.TURTLED, false);

    Engine engineOf(LessonSetup setup) {
        return setup.engine().isEmpty() ? engine : setup.needsEtcd() ? Engine.ETCD : Engine.TURTLED;
    }
}
