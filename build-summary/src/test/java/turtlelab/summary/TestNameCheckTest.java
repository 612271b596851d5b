package turtlelab.summary;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TestNameCheckTest {
    private TestNameCheck check;

    @BeforeEach
    void writeModules(@TempDir Path project) throws IOException {
        var node = Files.createDirectories(project.resolve("my node/src/test/java/a/wal"));
        Files.writeString(node.resolve("WalTest.java"), "class WalTest implements Rules { void reopens() {} }");
        Files.writeString(node.resolve("Rules.java"), "interface Rules { default void hasLayers() {} }");
        var other = Files.createDirectories(project.resolve("other/src/test/java"));
        Files.writeString(other.resolve("OtherIT.java"), "class OtherIT {}");
        var projects = "projects=[MavenProject: g:root:1 @ %s, MavenProject: g:node:1 @ %s]"
                .formatted(project.resolve("pom.xml"), project.resolve("my node/pom.xml"));
        check = new TestNameCheck(BuildArguments.parse(projects).modules());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ",WalTest",
                "W?l*, !AbsentTest",
                "a.wal.WalTest",
                "a/**/WalTest.java",
                "WalTest#re*+hasLayers",
                "#reopens"
            })
    void surefiresSpellingsOfAnExistingTestAreAccepted(String names) throws IOException {
        assertThat(check.findUnknown(names)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "WalTest,WalTset | WalTset",
                "alTest | alTest",
                "WalTest#reopens+repoens | WalTest#repoens",
                "Rules | Rules",
                "OtherIT | OtherIT"
            })
    void aNameThatSelectsNothingInTheBuiltModulesIsReported(String names, String unknown) throws IOException {
        assertThat(check.findUnknown(names)).singleElement().hasToString(unknown);
    }
}
