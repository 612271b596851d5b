package turtlelab.common.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CmdArgumentsTest {
    private static final String FROM_POWERSHELL = "C:\\WINDOWS\\system32\\cmd.exe /c \"\"C:\\my lab\\labctl.cmd\" %s\"";

    private static List<String> resolve(String received, String cmdLine) {
        return CmdArguments.resolve(
                List.of("--arguments-from-cmd"), Map.of("TURTLE_ARGUMENTS", received, "TURTLE_CMD_LINE", cmdLine));
    }

    @Test
    void quotesAndBackslashesFollowTheRulesOfTheCRuntime() {
        assertThat(CmdArguments.split("\"a b\" a\\\\b \"c\\\\\" d\\\\\\\"e \"\" --set=\"x y\" * \"f\"\"g\""))
                .containsExactly("a b", "a\\\\b", "c\\", "d\\\"e", "", "--set=x y", "*", "f\"g");
    }

    @Test
    void whatIsQuotedForCmdArrivesUnchanged() {
        var random = new Random(1);
        var alphabet = "ab \"\\&|=é龟*'";
        for (int i = 0; i < 5000; i++) {
            var word = new StringBuilder();
            random.ints(random.nextInt(7), 0, alphabet.length()).forEach(it -> word.append(alphabet.charAt(it)));
            var words = List.of("put", word.toString(), "last");
            assertThat(CmdArguments.split(UserShell.CMD.join(words))).isEqualTo(words);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"a\":1}", "\"{\"a\": 1}\"", "\"open", "5\""})
    void aQuoteThatWouldBeDroppedIsRefused(String value) {
        assertThatThrownBy(() -> CmdArguments.split("put key " + value)).hasMessageContaining("double quote");
    }

    @Test
    void aLineThatCmdHasCutIsRefused() {
        assertThatThrownBy(() -> resolve(" put key a", "cmd.exe")).hasMessageContaining("cmd has changed");
    }

    @ParameterizedTest
    @CsvSource({"a&b,a", "a^b,ab", "%OS%,Windows_NT"})
    void aValueFromPowerShellThatCmdHasChangedIsRefused(String typed, String received) {
        assertThatThrownBy(() -> resolve(" put " + received + " #end", FROM_POWERSHELL.formatted("put " + typed)))
                .hasMessageContaining("cmd has changed");
    }

    @Test
    void anIntactLineFromPowerShellIsAccepted() {
        assertThat(resolve(" put \"a & b\" 5% #end", FROM_POWERSHELL.formatted("put \"a & b\" 5%")))
                .containsExactly("put", "a & b", "5%");
        assertThat(resolve("  #end", FROM_POWERSHELL.formatted(""))).isEmpty();
    }

    @Test
    void aChildThatInheritsTheVariableKeepsItsOwnArguments() {
        assertThat(CmdArguments.resolve(List.of("status"), Map.of("TURTLE_ARGUMENTS", " down #end")))
                .containsExactly("status");
    }
}
