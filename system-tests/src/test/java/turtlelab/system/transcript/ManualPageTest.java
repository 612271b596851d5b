package turtlelab.system.transcript;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import turtlelab.system.transcript.ManualPage.Exchange;

class ManualPageTest {

    @Test
    void aBlockHasCommandsAndTheirExpectedOutput() {
        var page = page("""
                        # A page
                        ```console
                        $ labctl up   # heals
                        …
                        healthy

                        $ labctl down
                        ```
                        """);
        assertThat(page.exchanges())
                .containsExactly(exchange(3, "labctl up   # heals", "…", "healthy", ""), exchange(7, "labctl down"));
    }

    @Test
    void aCommandContinuesAfterABackslashOrASecondaryPrompt() {
        var page = page("""
                        ~~~console
                        $ A=1 \\
                        >   turtled \\
                          --name one &
                        $ cat <<END
                        > $ a
                        >
                        > END
                        $ a
                        > no answer begins so
                        shown
                        > but may go on so
                        ~~~
                        """);
        assertThat(page.exchanges())
                .containsExactly(
                        exchange(2, "A=1 \\\n  turtled \\\n  --name one &"),
                        exchange(5, "cat <<END\n$ a\n\nEND"),
                        exchange(9, "a\nno answer begins so", "shown", "> but may go on so"));
    }

    @Test
    void otherBlocksAreNotTyped() {
        var page = page("""
                        ```yaml
                        $ no
                        ```
                        ````text
                        ```console
                        $ no
                        ```
                        ````
                          ```console
                          $ yes
                          ```
                        $ no
                        """);
        assertThat(page.exchanges()).containsExactly(exchange(10, "yes"));
    }

    @Test
    void aCommentSaysWhatTheBlockUnderItNeeds() {
        var page = page("""
                        <!-- needs root -->
                        ```console
                        $ a
                        ```
                        ```console
                        $ b
                        ```
                        """);
        assertThat(page.exchanges())
                .extracting(Exchange::requirement)
                .containsExactly(Optional.of(BlockRequirement.ROOT), Optional.empty());
    }

    @Test
    void aMalformedBlockIsRejected() {
        assertThatThrownBy(() -> page("```console\nlabctl up\n```"))
                .hasMessage("a.md:2: no command is above this: labctl up");
        assertThatThrownBy(() -> page("<!-- needs luck -->\n```console\n$ a\n```"))
                .hasMessage("no page can need: luck");
    }

    private static ManualPage page(String text) {
        return ManualPage.of("a.md", text);
    }

    private static Exchange exchange(int line, String command, String... shown) {
        return new Exchange(line, Optional.empty(), command, List.of(shown));
    }
}
