package turtlelab.checker.history;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.List;

/** The JSON mapping of history lines; empty, zero and false values are omitted. */
final class HistoryJson {

    private static final JsonMapper JSON = mapper();
    static final ObjectReader READER = JSON.readerFor(HistoryLine.class);
    static final ObjectWriter WRITER = JSON.writerFor(HistoryLine.class);

    private HistoryJson() {}

    private static JsonMapper mapper() {
        var empty = JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY);
        return JsonMapper.builder()
                .defaultPropertyInclusion(
                        JsonInclude.Value.construct(JsonInclude.Include.NON_DEFAULT, JsonInclude.Include.ALWAYS))
                .withConfigOverride(List.class, it -> it.setSetterInfo(empty))
                .withConfigOverride(String.class, it -> it.setSetterInfo(empty))
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
                .build();
    }
}
