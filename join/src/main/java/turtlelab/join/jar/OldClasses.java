package turtlelab.join.jar;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.lang.constant.ClassDesc;
import java.nio.ByteBuffer;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Classes for Java 5 or older, as picocli's are. They have no stack maps, so Java keeps them out of
 * the AOT cache, and reads and verifies them at each start.
 */
final class OldClasses {
    private static final int PLACE_OF_VERSION = 6;
    private static final ClassTransform FOR_JAVA_6 =
            ClassTransform.dropping(ClassFileVersion.class::isInstance)
                    .andThen(ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL))
                    .andThen(
                            ClassTransform.endHandler(
                                    it -> it.withVersion(ClassFile.JAVA_6_VERSION, 0)));

    private final Map<String, byte[]> files;

    /** Those among these files, by their names in a jar. */
    OldClasses(Map<String, byte[]> files) {
        this.files = files;
    }

    /** Replaces each by the same code with stack maps. */
    void renew() {
        var parents =
                ClassHierarchyResolver.ofResourceParsing(this::open)
                        .orElse(ClassHierarchyResolver.defaultResolver())
                        .cached();
        var format = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(parents));
        files.replaceAll(
                (name, file) ->
                        isOld(name, file)
                                ? format.transformClass(format.parse(file), FOR_JAVA_6)
                                : file);
    }

    private static boolean isOld(String name, byte[] file) {
        return name.endsWith(".class")
                && ByteBuffer.wrap(file).getShort(PLACE_OF_VERSION) < ClassFile.JAVA_6_VERSION;
    }

    private @Nullable InputStream open(ClassDesc type) {
        var file = files.get(type.descriptorString().replaceFirst("^L(.*);$", "$1.class"));
        return file == null ? null : new ByteArrayInputStream(file);
    }
}
