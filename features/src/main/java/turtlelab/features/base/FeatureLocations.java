package turtlelab.features.base;

import java.net.URI;
import java.nio.file.Path;

/** A formatter of {@code FILE:LINE}, relative to the working directory where possible. */
public record FeatureLocations(Path folder) {

    public String of(URI feature, int line) {
        return name(feature) + ":" + line;
    }

    public String name(URI feature) {
        if (!"file".equals(feature.getScheme())) {
            return feature.getSchemeSpecificPart();
        }
        var file = Path.of(feature);
        return (file.startsWith(folder) ? folder.relativize(file) : file).toString();
    }
}
