package turtlelab.labctl.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import turtlelab.labctl.fixture.TestLabs;
import turtlelab.labctl.setting.LabSettings;

class LabRecordTest {

    private static LabSpec labWithEveryField() {
        var box = JsonNodeFactory.instance
                .objectNode()
                .put("url", "file:///a.box")
                .put("name", "a");
        var settings = LabSettings.NONE.with("snapshot-count", "7").with("turtle2:log-level", "debug");
        return new LabSpec(
                "netns",
                Engine.ETCD,
                "tökén",
                "1g",
                new Ports(1, 2),
                new BoxSource(box),
                TestLabs.nodes(3),
                settings,
                true,
                Map.of("turtle1", "/bin/etcd"));
    }

    @Test
    void everyFieldIsReadAsItWasWritten() throws IOException {
        for (var lab : List.of(labWithEveryField(), LabFile.defaults())) {
            var read = LabRecord.parse(LabRecord.format(lab));
            assertThat(read).isEqualTo(lab);
            assertThat(read.settings().written())
                    .containsExactlyEntriesOf(lab.settings().written());
        }
    }

    @Test
    void aTruncatedRecordIsRefused() throws IOException {
        var text = LabRecord.format(labWithEveryField());
        for (int length = 0; length < text.length(); length++) {
            var part = text.substring(0, length);
            assertThatThrownBy(() -> LabRecord.parse(part)).isInstanceOf(IllegalArgumentException.class);
        }
    }
}
