package turtlelab.features.runner;

import java.net.URI;
import java.nio.file.Path;

/** A formatter of {@code FILE:LINE}, relative to the working directory where possible. */
record FeatureLocations(Path folder) {

    String of(URI feature, int line) {
        return name(feature) + ":" + line;
    }

    String name(URI feature) {
        if (!"file".equals(feature.getScheme())) {
            return feature.getSchemeSpecificPart();
        }
        var file = Path.of(feature);
        return (file.startsWith(folder) ? folder.relativize(file) : file).toString();
    }
}
