package turtlelab.system.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Tests that only the package {@code common.host} depends on the kind of host. */
class HostRulesTest {
    private static final List<String> MODULES = List.of(
            "common",
            "features",
            "labctl",
            "labctl/checker",
            "labctl/classroom",
            "labctl/core",
            "labctl/drivers",
            "labctl/etcdctl",
            "labctl/junit");

    /** A string that is such a path. Scripts for the nodes have them only in the middle. */
    private static final Pattern HOST_SPECIFIC =
            Pattern.compile("\"/(proc|dev)[/\"]|PosixFile|\"unix:[a-z]+\"|\\.fileKey\\(|getProperty\\(\"os\\.name\"");

    /** It names a device of a cloud machine. */
    private static final String EXEMPT = "Ec2Client.java";

    @Test
    void onlyTheHostPackageUsesProcDevicesAndPosixAttributes() throws IOException {
        var users = new ArrayList<Path>();
        for (var module : MODULES) {
            try (var files = Files.walk(Path.of("..", module, "src/main/java"))) {
                for (var file : files.filter(Files::isRegularFile).toList()) {
                    if (!file.endsWith(EXEMPT)
                            && HOST_SPECIFIC.matcher(Files.readString(file)).find()) {
                        users.add(file);
                    }
                }
            }
        }
        assertThat(users).isNotEmpty().allMatch(it -> it.getParent().endsWith("common/host"));
    }
}
