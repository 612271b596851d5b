package turtlelab.classroom.lesson;

/** Something that a lesson cannot run without. */
public enum LessonRequirement {
    /** Instrumentation or features that etcd lacks. */
    TURTLED("turtled"),
    /** Nodes that are processes on this host. */
    LOCAL("local"),
    /** A tool that restores snapshots for the engine. */
    RESTORE("restore"),
    /** The same, with {@code --bump-revision}. */
    REVISION_BUMP("revision-bump"),
    /** kube-apiserver and kubectl. */
    KUBERNETES("kubernetes"),
    /** Two consecutive minor versions of etcd. */
    ETCD_UPGRADE("etcd-upgrade");

    private final String spelling;

    LessonRequirement(String spelling) {
        this.spelling = spelling;
    }

    @Override
    public String toString() {
        return spelling;
    }
}
