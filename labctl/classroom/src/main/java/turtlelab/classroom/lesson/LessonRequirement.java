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
    ETCD_UPGRADE("etcd-upgrade"),
    /** etcd 3.5 and 3.6, the first pair with a rolling downgrade. */
    ETCD_DOWNGRADE("etcd-downgrade"),
    /** Disk faults, for which etcd on this host needs strace. */
    DISK_FAULTS("disk-faults"),
    /** The v2 API. */
    V2("v2");

    private final String spelling;

    LessonRequirement(String spelling) {
        this.spelling = spelling;
    }

    @Override
    public String toString() {
        return spelling;
    }
}
