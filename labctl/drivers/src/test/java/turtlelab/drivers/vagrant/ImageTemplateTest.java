package turtlelab.drivers.vagrant;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Static checks of the Packer template, since not every host has the programs and images. */
class ImageTemplateTest {
    private static final Path PACKER = Path.of("../../packer");
    private static final List<String> BUILT_IN = List.of("file", "shell");

    private static List<String> all(String pattern, String file) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(PACKER.resolve(file)))
                .results()
                .map(it -> it.group(1))
                .toList();
    }

    /** Packer's changelog, 1.10.0: no plugin is bundled. */
    @Test
    void everyPartThatIsNotPackersOwnHasItsPlugin() throws IOException {
        var used = all("(?:source|provisioner|post-processor) \"([a-z]+)", "turtle.pkr.hcl");
        assertThat(used)
                .filteredOn(it -> !BUILT_IN.contains(it))
                .isNotEmpty()
                .hasSameElementsAs(all("github.com/hashicorp/([a-z]+)", "plugins.pkr.hcl"));
    }

    /** ISOLINUX edits after Tab and boots on Enter; GRUB edits after e and boots on Ctrl-X. */
    @ParameterizedTest
    @CsvSource({
        "9-x86_64, <up><wait><tab>, <enter>",
        "9-aarch64, <up>e<wait><down><down><end><wait>, x<leftCtrlOff>",
        "10-x86_64, <up>e<wait><down><down><end><wait>, x<leftCtrlOff>",
        "10-aarch64, <up>e<wait><down><down><end><wait>, x<leftCtrlOff>"
    })
    void eachIsoGetsTheKeysOfItsBootLoader(String release, String edit, String boot) throws IOException {
        var file = "releases/centos-stream-%s.pkrvars.hcl".formatted(release);
        assertThat(all("iso_boot_command = \"(.*)\"", file).getFirst())
                .startsWith(edit)
                .contains(" inst.ks=")
                .endsWith(boot);
    }

    /** A boot ISO has no packages, and the kickstart is the same for every release. */
    @ParameterizedTest
    @CsvSource({"9, x86_64", "9, aarch64", "10, x86_64", "10, aarch64"})
    void eachIsoInstallsFromTheRepositoryOfItsRelease(int stream, String arch) throws IOException {
        var file = "releases/centos-stream-%d-%s.pkrvars.hcl".formatted(stream, arch);
        assertThat(all(" inst.repo=(\\S+) ", file))
                .singleElement()
                .asString()
                .endsWith("/%d-stream/BaseOS/%s/os/".formatted(stream, arch));
    }
}
