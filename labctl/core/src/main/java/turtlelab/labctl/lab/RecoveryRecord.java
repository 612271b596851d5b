package turtlelab.labctl.lab;

import java.util.List;
import java.util.Optional;
import turtlelab.common.base.Json;

/** The progress of a restore into an existing lab, which the lab remembers in case the restore is interrupted. */
public record RecoveryRecord(LabFolder folder) {
    private static final String STAGE = "recovery";
    private static final String SOURCE = "recovery-source";
    private static final String SETTING_ASIDE = "setting-aside";
    private static final String INSTALLING = "installing";
    private static final String DONE = "done";

    public void recordSource(RecoverySource source) {
        folder.save(SOURCE, Json.write(source.arguments()));
    }

    public void recordSettingAside() {
        folder.save(STAGE, SETTING_ASIDE);
    }

    public void recordInstalling() {
        folder.save(STAGE, INSTALLING);
    }

    public void recordDone() {
        folder.save(STAGE, DONE);
    }

    /** Whether the old data of all nodes is set aside, and some of them may have their new data. */
    public boolean isInstalling() {
        return folder.saved(STAGE).equals(Optional.of(INSTALLING));
    }

    public boolean isUnfinished() {
        return !folder.saved(STAGE).orElse(DONE).equals(DONE);
    }

    /** The arguments of {@code labctl restart} for the last restore; none if an earlier release began it. */
    public List<String> readArguments() {
        return folder.saved(SOURCE).map(it -> Json.texts(Json.read(it))).orElse(List.of());
    }
}
