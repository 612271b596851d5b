package turtlelab.labctl.cli.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Markdown blocks in a terminal. */
class MarkdownWrapperTest {
    private final MarkdownWrapper wrapper = new MarkdownWrapper(20);

    @Test
    void aFenceKeepsItsLines() {
        assertThat(wrapper.of("```sh\n# first\n\netcdctl put greeting hello\n```"))
                .containsExactly("    # first", "", "    etcdctl put greeting hello");
    }

    @Test
    void theColumnsOfATableAreAligned() {
        assertThat(wrapper.of("| voters | quorum |\n| - | - |\n| 3 | 2 |\n| 5 |"))
                .containsExactly("  voters  quorum", "  3       2", "  5");
    }

    @Test
    void anEntityCannotSendAControlCharacter() {
        assertThat(wrapper.of("a&#27;b")).containsExactly("a b");
    }
}
