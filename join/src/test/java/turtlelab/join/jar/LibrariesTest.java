package turtlelab.join.jar;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LibrariesTest {
    private static final String SERVICE = "META-INF/services/Greeter";
    private static final FileTime LONG_AGO = FileTime.fromMillis(1_000_000);

    @TempDir Path folder;

    @Test
    void servicesOfAllJarsAreListed() throws IOException {
        gather(jar("b", SERVICE, "French"), jar("a", SERVICE, "English"));
        assertThat(text(SERVICE)).isEqualTo("English\nFrench");
    }

    @Test
    void eachLibraryKeepsItsLicenceAndLosesItsSignature() throws IOException {
        gather(
                jar("a", "META-INF/LICENSE", "free"),
                jar("b", "META-INF/LICENSE", "freer"),
                jar("c", "META-INF/BC.SF", "signed"));
        assertThat(text("licenses/b/LICENSE")).isEqualTo("freer");
        try (var jar = new JarFile(target().toFile())) {
            assertThat(jar.stream().map(JarEntry::getName))
                    .containsExactly(
                            JarFile.MANIFEST_NAME, "licenses/a/LICENSE", "licenses/b/LICENSE");
        }
    }

    @Test
    void aFileThatTwoLibrariesHaveIsRefusedByName() throws IOException {
        var one = jar("a", "same.txt", "1");
        var other = jar("b", "same.txt", "2");
        assertThatThrownBy(() -> gather(one, other)).hasMessageContainingAll("same.txt", "b.jar");
        assertThat(target()).doesNotExist();
    }

    @Test
    void theJarIsMadeAnewOnlyForOtherLibraries() throws IOException {
        var first = jar("a-1", "version", "1");
        gather(first);
        Files.setLastModifiedTime(target(), LONG_AGO);
        gather(first);
        assertThat(Files.getLastModifiedTime(target())).isEqualTo(LONG_AGO);
        gather(jar("a-2", "version", "2"));
        assertThat(text("version")).isEqualTo("2");
    }

    @Test
    void aJarThatWasCutIsMadeAnew() throws IOException {
        Files.writeString(target(), "PK");
        gather(jar("a", "version", "1"));
        assertThat(text("version")).isEqualTo("1");
    }

    @Test
    void aClassForJava5GetsStackMapsAndDoesTheSame() throws Exception {
        gather(jar("a", Map.of("Old.class", classForJava5())));
        var renewed = ClassFile.of().parse(bytes("Old.class"));
        assertThat(renewed.majorVersion()).isEqualTo(ClassFile.JAVA_6_VERSION);
        var code = renewed.methods().getFirst().code().orElseThrow();
        assertThat(code.findAttribute(Attributes.stackMapTable())).isPresent();
        try (var loader = new URLClassLoader(new URL[] {target().toUri().toURL()})) {
            var choose = loader.loadClass("Old").getMethod("choose", boolean.class);
            assertThat(List.of(choose.invoke(null, true), choose.invoke(null, false)))
                    .isEqualTo(List.of(1, 2));
        }
    }

    private static byte[] classForJava5() {
        return ClassFile.of()
                .build(
                        ClassDesc.of("Old"),
                        it ->
                                it.withVersion(ClassFile.JAVA_5_VERSION, 0)
                                        .withMethodBody(
                                                "choose",
                                                MethodTypeDesc.ofDescriptor("(Z)I"),
                                                ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC,
                                                LibrariesTest::choose));
    }

    private static void choose(CodeBuilder code) {
        code.iload(0).ifThenElse(CodeBuilder::iconst_1, CodeBuilder::iconst_2).ireturn();
    }

    private void gather(Path... jars) throws IOException {
        Libraries.gather(target(), List.of(jars));
    }

    private Path target() {
        return folder.resolve("libraries.jar");
    }

    private Path jar(String name, String file, String text) throws IOException {
        return jar(name, Map.of(file, text.getBytes(UTF_8)));
    }

    private Path jar(String name, Map<String, byte[]> files) throws IOException {
        var path = folder.resolve(name + ".jar");
        try (var jar = new JarOutputStream(Files.newOutputStream(path))) {
            for (var file : files.entrySet()) {
                jar.putNextEntry(new JarEntry(file.getKey()));
                jar.write(file.getValue());
            }
        }
        return path;
    }

    private String text(String name) throws IOException {
        return new String(bytes(name), UTF_8);
    }

    private byte[] bytes(String name) throws IOException {
        try (var jar = new JarFile(target().toFile())) {
            return jar.getInputStream(jar.getEntry(name)).readAllBytes();
        }
    }
}
