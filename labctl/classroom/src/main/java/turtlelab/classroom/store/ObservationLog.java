package turtlelab.classroom.store;

import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.nio.file.Path;
import java.util.List;
import turtlelab.classroom.lesson.check.LessonObservation;
import turtlelab.labctl.lab.AppendOnlyFile;

/** The observations of the current lesson, one JSON line each; any process may append. */
public record ObservationLog(Path file) {
    /** Serializes only record components, not derived getters. */
    static final JsonMapper JSON =
            JsonMapper.builder().disable(MapperFeature.AUTO_DETECT_IS_GETTERS).build();

    private static final long MAX_BYTES = 4 << 20;

    /** In the order in which they were added. */
    public List<LessonObservation> read() {
        return new AppendOnlyFile(file).readJson(JSON, LessonObservation.class);
    }

    /**
     * Appends an observation. Beyond the size limit only events are accepted, up to twice the
     * limit.
     */
    public void add(LessonObservation observation) {
        long maxBytes = observation.isStateOnly() ? MAX_BYTES : 2 * MAX_BYTES;
        new AppendOnlyFile(file, maxBytes).append(JSON.valueToTree(observation).toString());
    }

    /** Appends regardless of the size limit. */
    public void force(LessonObservation observation) {
        new AppendOnlyFile(file).append(JSON.valueToTree(observation).toString());
    }
}
