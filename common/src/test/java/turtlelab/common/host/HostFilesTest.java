package turtlelab.common.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import turtlelab.common.tls.Pem;

class HostFilesTest {
    @TempDir
    Path folder;

    private static void assertPrivate(Path path) throws IOException {
        var acl = Files.getFileAttributeView(path, AclFileAttributeView.class);
        if (acl == null) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
                    .endsWith("------");
        } else {
            assertThat(acl.getAcl()).extracting(AclEntry::principal).containsOnly(acl.getOwner());
        }
    }

    @Test
    void aPrivateKeyAndItsFolderAreForTheOwnerAlone() throws IOException {
        Pem.write(folder.resolve("certs/root.key"), "secret");
        assertPrivate(folder.resolve("certs"));
        assertPrivate(folder.resolve("certs/root.key"));
    }

    @Test
    void aFileThatIsOpenedPrivatelyIsForTheOwnerAlone() throws IOException {
        var file = folder.resolve("snapshot.db");
        HostFiles.openPrivately(file, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE))
                .close();
        assertPrivate(file);
    }

    @Test
    void twoFoldersHaveDifferentIdentities() throws IOException {
        var other = Files.createDirectory(folder.resolve("copy"));
        assertThat(HostFiles.identity(other))
                .isEqualTo(HostFiles.identity(other.resolve(".")))
                .isNotEqualTo(HostFiles.identity(folder));
    }
}
