package turtlelab.system.rules;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TextRulesTest {

    private static final String MAIN = "node/src/main/java/turtlelab/node/state/A.java";

    @Test
    void aFileOf400LinesIsTheLongest() {
        assertThat(TextRules.shortFile(main("\n".repeat(400)))).isEmpty();
        assertThat(TextRules.shortFile(main("\n".repeat(401))))
                .hasToString("[" + MAIN + ":401: 401 lines in one file]");
        assertThat(TextRules.shortFile(new SourceFile("LICENSE", "\n".repeat(900))))
                .isEmpty();
    }

    @Test
    void aLineIsIndentedLessThan40Columns() {
        assertThat(TextRules.shallowIndentation(main(" ".repeat(36) + "x"))).isEmpty();
        assertThat(TextRules.shallowIndentation(main(" ".repeat(40) + "x\n" + " ".repeat(44) + "x")))
                .hasSize(2);
    }

    @Test
    void aTestNumbersNoLoopbackNetwork() {
        var test = new SourceFile("node/src/test/java/AnIT.java", "127.0.0.2\n127." + "12.3.4");

        assertThat(TextRules.allocatedNetworks(test)).singleElement().asString().contains(":2:", "use TestNetwork");
    }

    @Test
    void aLineOf120ColumnsIsTheLongestUnlessItImports() {
        assertThat(TextRules.shortLines(main("x".repeat(120)))).isEmpty();
        assertThat(TextRules.shortLines(main("\n" + "x".repeat(121)))).hasToString("[" + MAIN + ":2: 121 columns]");
        assertThat(TextRules.shortLines(main("import " + "x".repeat(121) + ";")))
                .isEmpty();
    }

    @Test
    void aClockThatIsNotInjectedIsFound() {
        var reads = "class A { long a = System.nanoTime(); }";
        assertThat(TextRules.injectedTimeAndRandomness(main(reads))).hasSize(1);
        assertThat(TextRules.injectedTimeAndRandomness(main("Thread.sleep(1);")))
                .hasSize(1);
        assertThat(TextRules.injectedTimeAndRandomness(main("new Random(7)"))).hasSize(1);
        assertThat(TextRules.injectedTimeAndRandomness(new SourceFile("a/src/main/java/x/base/A.java", reads)))
                .isEmpty();
    }

    @Test
    void aTestMayMeasureTimeButNotSleep() {
        var path = "node/src/test/java/turtlelab/node/state/ATest.java";
        assertThat(TextRules.injectedTimeAndRandomness(new SourceFile(path, "System.nanoTime();")))
                .isEmpty();
        assertThat(TextRules.injectedTimeAndRandomness(new SourceFile(path, "new Random(seed)")))
                .isEmpty();
        assertThat(TextRules.injectedTimeAndRandomness(new SourceFile(path, "Thread.sleep(5);")))
                .hasSize(1);
        assertThat(TextRules.injectedTimeAndRandomness(new SourceFile(path, "new Random()")))
                .hasSize(1);
    }

    @Test
    void aClockInACommentOrAStringIsNoClock() {
        var text = "/* Thread.sleep( */ // Math.random\n"
                + "var a = \"System.nanoTime()\"; var b = '\"'; var c = \"\\\"Math.random\";";
        assertThat(TextRules.injectedTimeAndRandomness(main(text))).isEmpty();
        assertThat(TextRules.injectedTimeAndRandomness(main("var c = '\\''; Thread.sleep(1); // '")))
                .hasSize(1);
    }

    @Test
    void blankingKeepsEveryCharacterInItsPlace() {
        var text = "a /* b\nc */ d \"\"\"\n  e \" f\n\"\"\" g";
        assertThat(JavaText.codeOf(text)).isEqualTo("a     \n     d    \n       \n    g");
    }

    @Test
    void aLeftoverNeedsAnIssueNumber() {
        var word = "TO" + "DO";
        assertThat(TextRules.noLeftovers(main("// " + word + " later"))).hasSize(1);
        assertThat(TextRules.noLeftovers(main("// FIX" + "ME: now"))).hasSize(1);
        assertThat(TextRules.noLeftovers(main("// " + word + " #12: later"))).isEmpty();
        assertThat(TextRules.noLeftovers(main("// " + word + "(#12) later"))).isEmpty();
    }

    @Test
    void anAddressOfTheLabInMainCodeIsFound() {
        assertThat(TextRules.noLabAddress(main("connect(\"10.0.0.2\");"))).hasSize(1);
        assertThat(TextRules.noLabAddress(new SourceFile("bootstrap/provision.sh", "ip=192.168.56.11")))
                .hasSize(1);
        assertThat(TextRules.noLabAddress(main("connect(\"110.0.0.2\"); \"127.0.0.1\"")))
                .isEmpty();
        assertThat(TextRules.noLabAddress(new SourceFile("lab.yaml", "vm: 10.0.0.2")))
                .isEmpty();
        assertThat(TextRules.noLabAddress(new SourceFile("docs/a.md", "10.0.0.2")))
                .isEmpty();
    }

    private static SourceFile main(String text) {
        return new SourceFile(MAIN, text);
    }
}
