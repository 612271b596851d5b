package turtlelab.common.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SpellingTest {

    private static final List<String> KNOWN = List.of("driver", "engine", "heap", "nodes", "vm");

    @Test
    void aTypingErrorLeadsToTheWordThatWasMeant() {
        assertThat(Spelling.nearest("engin", KNOWN)).contains("engine");
        assertThat(Spelling.nearest("Node", KNOWN)).contains("nodes");
        assertThat(Spelling.nearest("dirver", KNOWN)).contains("driver");
    }

    @Test
    void anUnrelatedWordHasNoSuggestion() {
        assertThat(Spelling.nearest("colour", KNOWN)).isEmpty();
        assertThat(Spelling.nearest("", KNOWN)).isEmpty();
        assertThat(Spelling.nearest("ip", KNOWN)).isEmpty();
    }
}
