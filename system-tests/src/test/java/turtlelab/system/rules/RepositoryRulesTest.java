package turtlelab.system.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class RepositoryRulesTest {

    private static final String MAIN = "node/src/main/java/turtlelab/node/state/";
    private static final String TEST = "node/src/test/java/turtlelab/node/state/";

    @Test
    void aMissingPackageInfoIsFound() {
        var bare = new SourceFile(MAIN + "A.java", "");
        var test = new SourceFile(TEST + "ATest.java", "");
        var purpose = new SourceFile(MAIN + "package-info.java", "");
        assertThat(PackageRules.documented(List.of(bare, test))).hasSize(2);
        assertThat(PackageRules.documented(List.of(bare, test, purpose))).isEmpty();
    }

    @Test
    void aLinkToAFileThatIsGoneIsFound() {
        var rule = new LinkRule(path -> path.equals(Path.of("docs/b.md")), _ -> "# Part");
        assertThat(rule.check(new SourceFile("docs/a.md", "[b](b.md) [b](../docs/b.md#part)")))
                .isEmpty();
        assertThat(rule.check(new SourceFile("docs/a.md", "see [x](https://x.org/#y)")))
                .isEmpty();
        assertThat(rule.check(new SourceFile("docs/a.md", "\n[b](b.md) [c](c.md)")))
                .hasToString("[docs/a.md:2: c.md is not there]");
    }

    @Test
    void aLinkToAHeadingThatIsGoneIsFound() {
        var rule = new LinkRule(_ -> true, _ -> "## `labctl up`: a lab, healed!\n## Why\n## Why");
        var good = "[a](b.md#labctl-up-a-lab-healed) [b](#why) [c](#why-1) [d](A.java#L1)";
        assertThat(rule.check(new SourceFile("docs/a.md", good))).isEmpty();
        assertThat(rule.check(new SourceFile("docs/a.md", "[a](b.md#how)\n[b](#why-2)")))
                .hasToString(
                        "[docs/a.md:1: docs/b.md has no heading #how, docs/a.md:2: docs/a.md has no heading #why-2]");
    }

    @Test
    void aCommentInABlockIsNoHeading() {
        assertThat(MarkdownAnchors.anchors("# A\n```console\n# b\n```\n# C")).containsExactly("a", "c");
    }

    @Test
    void aCommandThatCiDoesNotRunIsFound() {
        var page = "```sh\nlabctl up\n```\n```console\n$ a\n```\n```\n$ b\n```\n$ c";
        assertThat(ConsoleBlockRule.check(new SourceFile("docs/a.md", page)))
                .hasToString("[docs/a.md:1: sh: nobody types it; console, docs/a.md:8:"
                        + " a command, but its block is no console]");
        assertThat(ConsoleBlockRule.check(new SourceFile("docs/decisions/a.md", page)))
                .isEmpty();
    }
}
