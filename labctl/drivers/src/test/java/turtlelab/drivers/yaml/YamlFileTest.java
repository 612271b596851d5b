package turtlelab.drivers.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import turtlelab.common.base.DecodedText;
import turtlelab.drivers.exec.LabException;

class YamlFileTest {

    private static final String TEXT = "# für alle\ndriver: local\nnodes: [a, b]\n";
    private static final Form EXPECTED = new Form("local", List.of("a", "b"));

    @TempDir
    Path folder;

    record Form(@Nullable String driver, @Nullable List<String> nodes) {}

    private static Form parse(String text) {
        return YamlFile.of("f", new DecodedText(text, true)).as(Form.class, form -> form);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "windows-1252"})
    void aFileReadsAlikeInEachEncoding(String charset) throws IOException {
        var file = folder.resolve("f.yaml");
        Files.write(file, TEXT.replace("\n", "\r\n").getBytes(Charset.forName(charset)));
        Form read = YamlFile.read(file).as(Form.class, form -> form);
        assertThat(read).isEqualTo(EXPECTED);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "driver:\u00A0local\nnodes: [a,\u00A0b]",
                "driver: “local”\nnodes: [‘a’, “b”]",
                "“driver”: local\nnodes: [a, b]",
                "---\ndriver: local   # here\nnodes:\n- a\n- b\n\n\n",
            })
    void commonVariantsParseTheSame(String text) {
        assertThat(parse(text)).isEqualTo(EXPECTED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    nodes:;\t- a                | f:2: this line is indented with a tab
                    driver: local;\tnodes: [a]  | f:2: this line is indented with a tab
                    nodes: [;\ta,;\tb;]         | f:2: this line is indented with a tab
                    driver:local;nodes: [a]     | f:1: a space is missing after the colon
                    driver:local                | f:1: not of the form KEY: VALUE
                    driver: "a;nodes: [a]       | f:1: a quotation mark that opens here
                    driver: 'a;nodes: [a]       | f:1: a quotation mark that opens here
                    driver: "C:\\lab"           | f:1: a backslash in double quotation marks
                    nodes: [a, b;driver: a      | f:1: a bracket that opens here is not closed
                    nodes: [a, b;               | f:1: a bracket that opens here is not closed
                    driver: a;  nodes: [a]      | f:2: 'nodes: [a]' does not fit
                    driver: a: b                | f:1: 'driver: a: b' does not fit
                    ;  driver: a;nodes: [b]     | f:3: 'nodes: [b]' does not fit
                    driver: a;---;driver: b     | f:2: a second document begins here
                    ```yaml;driver: a           | f:1: '```yaml' does not fit
                    nodes: {{ nodes }}          | f:1: a key must be a single word
                    driver: *usual              | f:1: cannot resolve an alias (*NAME)
                    - a                         | f:1: not of the form KEY: VALUE
                    driver: \u0007a             | f:1: an invisible character
                    driver: [a]                 | f:1: driver: use a single value
                    nodes: a                    | f:1: nodes: use a list
                    ;nodes: [a, {b: c}]         | f:2: nodes[1]: use a single value
                    drivers: a                  | f:1: unknown key 'drivers'; did you mean
                    colour: a                   | f:1: unknown key 'colour'; known here: driver
                    {driver:a}                  | f:1: a space is missing after the colon
                    """)
    void errorsHaveReadableMessages(String text, String message) {
        assertThatThrownBy(() -> parse(text.replace(';', '\n')))
                .isInstanceOf(LabException.class)
                .hasMessageStartingWith(message)
                .message()
                .doesNotContain("\n", "com.", "org.", "java.");
    }

    @Test
    void nestingDepthIsLimited() {
        assertThatThrownBy(() -> parse("nodes: " + "[".repeat(10_000)))
                .hasMessage("f:1: lists and mappings are nested too deeply");
    }

    @Test
    void aValueInAnUnknownEncodingIsNotGuessed() throws IOException {
        var file = folder.resolve("f.yaml");
        Files.write(file, "# für\ndriver: für".getBytes(StandardCharsets.ISO_8859_1));
        assertThatThrownBy(() -> YamlFile.read(file))
                .hasMessage("%s:2: the characters of 'für' are in an unknown encoding: save the file as UTF-8", file);
    }

    @Test
    void aValidationErrorNamesItsLine() {
        var file = YamlFile.of("f", new DecodedText("\ndriver: moon", true));
        assertThatThrownBy(() -> file.as(Form.class, YamlFileTest::refuse))
                .hasMessage("f:2: driver: 'moon' is too far");
    }

    private static Form refuse(Form form) {
        throw new IllegalArgumentException("driver: '%s' is too far".formatted(form.driver()));
    }
}
