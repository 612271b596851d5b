package turtlelab.classroom.store;

import turtlelab.classroom.lesson.LessonSetup;
import turtlelab.labctl.lab.Engine;
import turtlelab.labctl.lab.EngineChoice;

/**
 * Where a participant runs lessons.
 *
 * @param choice for labs whose lesson does not choose an engine
 * @param onMachines whether the existing Vagrant machines are used
 */
public record LessonTarget(EngineChoice choice, boolean onMachines) {
    public Engine engine() {
        return choice.engine();
    }

    public Engine engineOf(LessonSetup setup) {
        return setup.engine().isEmpty() ? engine() : setup.needsEtcd() ? Engine.ETCD : Engine.TURTLED;
    }
}
