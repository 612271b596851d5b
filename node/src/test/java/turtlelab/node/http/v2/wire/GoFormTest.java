package turtlelab.node.http.v2.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import turtlelab.node.base.ByteMutator;

class GoFormTest {
    @Test
    void theFirstValueOfANameCountsAndEmptyPairsDoNot() throws IOException {
        var form = form("a=1&&b&a=2&");
        assertThat(form.failure()).isEmpty();
        assertThat(form.all()).isEqualTo(Map.of("a", "1", "b", ""));
    }

    @Test
    void millionsOfNamesAreRefusedBeforeTheyCostMemory() throws IOException {
        var names = IntStream.range(0, 1001).mapToObj(i -> "a" + i);
        var form = form(names.collect(Collectors.joining("&")));
        assertThat(form.failure()).contains("more than 1000 parameters");
        assertThat(form.all()).hasSizeLessThanOrEqualTo(1001);
    }

    private static GoForm form(String query) throws IOException {
        return GoForm.read(new GoForm.Source(false, null, _ -> new byte[0], query));
    }

    @Test
    void aDamagedFormIsParsedOrRefused() {
        var sample = """
                application/x-www-form-urlencoded; charset="utf-8"
                value=a+%C3%A4%26&ttl=5
                prevExist=true&dir
                """;
        ByteMutator.fuzz(List.of(sample.getBytes(UTF_8)), 4_000, bytes -> {
            var parts = (new String(bytes, ISO_8859_1) + "\n\n").split("\n", -1);
            var body = new ByteArrayInputStream(parts[1].getBytes(ISO_8859_1));
            return GoForm.read(new GoForm.Source(true, parts[0], body::readNBytes, parts[2]))
                    .failure()
                    .isEmpty();
        });
    }
}
