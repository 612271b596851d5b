package turtlelab.node.mutation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A class loader for a second copy of the node and its tests, in which the classes of a folder take
 * precedence. All other packages are shared.
 */
final class MutantClassLoader extends ClassLoader {
    static final String PACKAGE = "turtlelab.node.";

    private final Path folder;
    private final ClassLoader usual;

    MutantClassLoader(Path folder, ClassLoader usual) {
        super(usual);
        this.folder = folder;
        this.usual = usual;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(PACKAGE)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            var known = findLoadedClass(name);
            return known != null ? known : define(name);
        }
    }

    private Class<?> define(String name) throws ClassNotFoundException {
        var file = name.replace('.', '/') + ".class";
        try {
            var bytes = bytes(file);
            if (bytes == null) {
                throw new ClassNotFoundException(name);
            }
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private byte @Nullable [] bytes(String file) throws IOException {
        var planted = folder.resolve(file);
        if (Files.exists(planted)) {
            return Files.readAllBytes(planted);
        }
        try (var in = usual.getResourceAsStream(file)) {
            return in == null ? null : in.readAllBytes();
        }
    }
}
