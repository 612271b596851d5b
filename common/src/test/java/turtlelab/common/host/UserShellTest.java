package turtlelab.common.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class UserShellTest {
    @Test
    void eachShellGetsItsOwnSpellingOfAVariable() {
        assertThat(UserShell.SH.export("A", "it's")).isEqualTo("export A='it'\\''s'");
        assertThat(UserShell.POWERSHELL.export("A", "it's $x")).isEqualTo("$env:A='it''s $x'");
        assertThat(UserShell.CMD.withVariable("A", "R&D", "vagrant up")).isEqualTo("set \"A=R&D\" && vagrant up");
    }

    @Test
    void theCallerOfTheLauncherDecidesTheShell() {
        var fromProgram = Map.of("TURTLE_CMD_LINE", "cmd.exe /c \"\"C:\\labctl.cmd\" env\"");
        assertThat(UserShell.detect(HostSystem.WINDOWS, fromProgram)).isEqualTo(UserShell.POWERSHELL);
        assertThat(UserShell.detect(HostSystem.WINDOWS, Map.of("TURTLE_CMD_LINE", "cmd.exe /c labctl env")))
                .isEqualTo(UserShell.CMD);
        assertThat(UserShell.detect(HostSystem.WINDOWS, Map.of("MSYSTEM", "MINGW64")))
                .isEqualTo(UserShell.SH);
        assertThat(UserShell.detect(HostSystem.MAC, fromProgram)).isEqualTo(UserShell.SH);
    }
}
