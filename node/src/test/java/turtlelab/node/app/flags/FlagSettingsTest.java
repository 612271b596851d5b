package turtlelab.node.app.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FlagSettingsTest {
    @TempDir
    Path directory;

    @Test
    void flagsAndTheEnvironmentOverrideAFile() throws Exception {
        var file = file("ETCD_NAME=\"file\"", "ETCD_DATA_DIR='/file'", "ETCD_MAX_TXN_OPS=7 # few");
        var settings = settings(List.of("--env-file", file, "--name", "flag"), Map.of("ETCD_DATA_DIR", "/environment"));
        assertThat(settings.text("name")).isEqualTo("flag");
        assertThat(settings.text("data-dir")).isEqualTo("/environment");
        assertThat(settings.number("max-txn-ops")).isEqualTo(7);
        assertThat(settings.text("initial-cluster-token")).isEqualTo("etcd-cluster");
        assertThat(settings.warnings()).isEmpty();
    }

    @Test
    void aFlagAndItsEnvironmentVariableConflict() {
        assertThatThrownBy(() -> settings(List.of("--name", "x"), Map.of("ETCD_NAME", "y")))
                .hasMessage("conflicting environment variable \"ETCD_NAME\" is shadowed"
                        + " by corresponding command-line flag (either unset environment variable or disable flag)");
    }

    @Test
    void anUnknownVariableIsAWarningAndAnEmptyOneIsNotSet() throws Exception {
        var settings = settings(List.of(), Map.of("ETCD_FOO", "y", "ETCD_NAME", "", "HOME", "/"));
        assertThat(settings.warnings()).containsExactly("unrecognized environment variable ETCD_FOO");
        assertThat(settings.isGiven("name")).isFalse();
    }

    @Test
    void aBadValueInTheEnvironmentNamesTheVariable() {
        assertThatThrownBy(() -> settings(List.of(), Map.of("ETCD_ELECTION_TIMEOUT", "y")))
                .hasMessage("error verifying flags, invalid value \"y\" for ETCD_ELECTION_TIMEOUT: parse error."
                        + " See 'turtled --help'.");
    }

    @Test
    void anUnknownKeyInAFileIsAWarningWithItsLine() throws Exception {
        var file = file("# a comment", "", "ETCD_FOO=1", "LANG=C");
        assertThat(settings(List.of("--env-file=" + file), Map.of()).warnings())
                .containsExactly(file + ":3: unrecognized key ETCD_FOO", file + ":4: unrecognized key LANG");
    }

    @Test
    void aBadValueInAFileNamesKeyValueAndLine() throws IOException {
        var file = file("# a comment", "ETCD_LISTEN_CLIENT_URLS=\"foo\"");
        assertThatThrownBy(() -> settings(List.of("--env-file=" + file), Map.of()))
                .hasMessageContainingAll("ETCD_LISTEN_CLIENT_URLS", "\"foo\"", file + ":2")
                .extracting(e -> ((ConfigException) e).exitCode())
                .isEqualTo(1);
    }

    @Test
    void anUnclosedQuoteIsRefusedWithoutItsValue() throws IOException {
        var file = file("ETCD_NAME=a", "ETCD_ROOT_PASSWORD=\"secret");
        assertThatThrownBy(() -> settings(List.of("--env-file=" + file), Map.of()))
                .hasMessageStartingWith(file + ":2: not of the form KEY=\"value\"")
                .hasMessageNotContaining("secret");
    }

    @Test
    void aLineThatIsNeitherAssignmentNorHeadingIsAWarning() throws Exception {
        var file = file("[member]", "ETCD_NAME: a");
        assertThat(settings(List.of("--env-file=" + file), Map.of()).warnings())
                .containsExactly(file + ":2: ignored: not of the form KEY=\"value\"");
    }

    @Test
    void aFileIsReadAsNotepadAndWordSaveIt() throws Exception {
        var text = "\uFEFF# settings of the node\r\nETCD_NAME = “turtle1”\r\n";
        for (var charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            var file = Files.write(directory.resolve("saved.conf"), text.getBytes(charset));
            assertThat(settings(List.of("--env-file=" + file), Map.of()).text("name"))
                    .isEqualTo("turtle1");
        }
    }

    @Test
    void aFileThatCannotBeReadSaysWhy() throws IOException {
        assertThatThrownBy(() -> settings(List.of("--env-file=" + directory), Map.of()))
                .hasMessage("cannot read %s: it is a folder", directory);
        var old = Files.write(directory.resolve("old.conf"), new byte[] {'A', '=', (byte) 0xEB});
        assertThatThrownBy(() -> settings(List.of("--env-file=" + old), Map.of()))
                .hasMessageStartingWith(old + ":1: its characters are in an unknown encoding");
    }

    @Test
    void aFlagWithoutEffectIsAWarningOnlyWhenItIsSet() throws Exception {
        assertThat(settings(List.of("--backend-batch-limit=5"), Map.of()).warnings())
                .containsExactly("--backend-batch-limit is known but not supported: it has no effect");
        assertThat(settings(List.of("--backend-batch-limit=0"), Map.of()).warnings())
                .isEmpty();
    }

    @Test
    void aFlagThatMustNotBeLeftOutIsRefused() throws Exception {
        var settings = settings(List.of("--proxy=on"), Map.of());
        assertThatThrownBy(settings::refuseUnsupported)
                .hasMessage("--proxy is not supported by this version of turtled");
    }

    private String file(String... lines) throws IOException {
        return Files.write(directory.resolve("turtled.conf"), List.of(lines)).toString();
    }

    private static FlagSettings settings(List<String> args, Map<String, String> environment) throws ConfigException {
        return FlagSettings.of(FlagParser.parse(args).values(), environment);
    }
}
