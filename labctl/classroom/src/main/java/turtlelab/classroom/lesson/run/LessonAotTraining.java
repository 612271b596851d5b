package turtlelab.classroom.lesson.run;

import java.util.Optional;
import turtlelab.classroom.lesson.LessonProgress;
import turtlelab.classroom.store.BuiltInLessons;
import turtlelab.classroom.store.ProgressStore;
import turtlelab.labctl.fault.FaultStore;
import turtlelab.labctl.lab.CommandLog;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.lab.ProgramLocator;

/** The part of the AOT training run that puts a lesson in progress without starting any node. */
public final class LessonAotTraining {
    private LessonAotTraining() {}

    /** Begins the first lesson on this lab. */
    public static void begin(LiveLab lab, ProgramLocator programs) throws InterruptedException {
        var source = BuiltInLessons.of(programs).sources().getFirst();
        var lesson = source.parse();
        var progress = LessonProgress.begin(
                lesson.name(), lesson.minutes(), lesson.steps().size(), FaultStore.now());
        var store = new ProgressStore(lab.folder());
        store.begin(source, Optional.empty(), store.target(), progress);
        lab.folder().save(ProgressStore.OWNER_KEY, lesson.name());
        new CommandLog(lab.folder(), CommandCapture.READER).enable();
        new StepChecker(lab.folder(), () -> Optional.of(lab), programs).begin(lesson, progress);
    }
}
