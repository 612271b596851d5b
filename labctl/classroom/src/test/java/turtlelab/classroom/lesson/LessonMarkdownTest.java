package turtlelab.classroom.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Commands, headings and HTML of lesson texts. */
class LessonMarkdownTest {
    @Test
    void commandsAreLoneCodeItemsAndTheLinesOfShellFences() {
        var text = """
                Not `this`.

                * `one`
                * `nor` this

                ```sh
                # a comment
                two \\
                  halves
                ```
                ```console
                $ three
                OK
                ```
                ```yaml
                a: b
                ```
                ```
                four
                ```
                """;

        assertThat(LessonMarkdown.commands(text)).containsExactly("one", "two halves", "three", "four");
        assertThat(MarkdownHtml.of(text)).contains("<li data-command=\"one\">", "<span data-command=\"three\">");
    }

    @Test
    void aCommentInAFenceIsNoHeading() {
        assertThat(LessonMarkdown.headingLines("# a\n```\n# b\n```\n# c")).containsOnly(0, 4);
    }

    @Test
    void aTextIsNotSplitInsideAFence() {
        assertThat(LessonMarkdown.splitAfterFirstBlock("```\na\n\nb\n```\nc"))
                .containsExactly("```\na\n\nb\n```\n", "c");
    }

    @Test
    void tablesAreRendered() {
        assertThat(MarkdownHtml.of("| a |\n| - |\n| b |")).contains("<th>a</th>", "<td>b</td>");
    }

    @Test
    void rawHtmlStaysText() {
        assertThat(MarkdownHtml.of("<script>**a** <b>")).isEqualTo("<p>&lt;script&gt;<strong>a</strong> &lt;b&gt;</p>");
        assertThat(MarkdownHtml.of("* `\"><b>`")).doesNotContain("<b>");
    }

    @Test
    void onlyHttpsIsLinkedAndNoImageIsLoaded() {
        assertThat(MarkdownHtml.of("[a](javascript:b) ![c](https://example.com/d.png)"))
                .isEqualTo("<p>a c</p>");
        assertThat(MarkdownHtml.of("[a](https://example.com)"))
                .contains("href=\"https://example.com\"", ">https://example.com</a>");
    }
}
