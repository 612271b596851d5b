package turtlelab.classroom.lesson.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShortcutTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            replace turtle3,                     0, true
            replace turtle3,                     2, false
            add,                                 0, true
            remove turtle3,                      0, true
            fault heal wipe turtle3,             0, true
            fault heal --all,                    0, false
            fault heal isolate turtle3,          0, false
            fault add wipe turtle3,              0, false
            restart --from backup.db,            0, true
            restart turtle1,                     0, false
            start turtle1 --data-from restored,  0, false
            ctl member remove 1a,                0, false
            status,                              0, false
            """)
    void aShortcutDoesWhatTakesSeveralCommandsOfEtcd(String line, int exit, boolean isShortcut) {
        assertThat(new RecordedCommand(List.of(line.split(" ", -1)), exit, "", "").isShortcut())
                .isEqualTo(isShortcut);
    }
}
