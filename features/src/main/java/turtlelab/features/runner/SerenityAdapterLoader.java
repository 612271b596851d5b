package turtlelab.features.runner;

import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import net.thucydides.model.adapters.TestFramework;
import turtlelab.drivers.exec.FileTree;

/**
 * A class loader with which Serenity finds its adapters for test frameworks quickly. Serenity lists their package by
 * inflating the whole jar as a stream, which takes seconds for ours. This loader shows it a folder of empty files
 * instead, whose names come from the jar's index. The classes still come from the jar.
 */
final class SerenityAdapterLoader extends ClassLoader {
    private static final String PACKAGE = TestFramework.class.getPackageName().replace('.', '/');

    private final Path listing;

    private SerenityAdapterLoader(Path listing) {
        super(TestFramework.class.getClassLoader());
        this.listing = listing;
    }

    /** Must precede the first scenario, in which Serenity would search by itself. */
    static void loadAdapters() throws IOException {
        var thread = Thread.currentThread();
        var usual = thread.getContextClassLoader();
        var listing = Files.createTempDirectory("labctl-adapters");
        try {
            thread.setContextClassLoader(new SerenityAdapterLoader(listing));
            var _ = TestFramework.support();
        } finally {
            thread.setContextClassLoader(usual);
            FileTree.remove(listing);
        }
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        if (!name.equals(PACKAGE)) {
            return super.getResources(name);
        }
        var folders = new ArrayList<URL>();
        for (var url : Collections.list(super.getResources(name))) {
            folders.add(url.openConnection() instanceof JarURLConnection jar ? writeListing(jar) : url);
        }
        return Collections.enumeration(folders);
    }

    private URL writeListing(JarURLConnection jar) throws IOException {
        for (var entry : Collections.list(jar.getJarFile().entries())) {
            if (entry.getName().startsWith(PACKAGE + "/") && !entry.isDirectory()) {
                var file = listing.resolve(entry.getName());
                Files.createDirectories(file.resolveSibling(""));
                Files.write(file, new byte[0]);
            }
        }
        return listing.resolve(PACKAGE).toUri().toURL();
    }
}
