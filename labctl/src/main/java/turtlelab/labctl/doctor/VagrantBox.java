package turtlelab.labctl.doctor;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import turtlelab.drivers.exec.LabException;
import turtlelab.labctl.lab.BoxSource;
import turtlelab.labctl.lab.LiveLab;

/**
 * The box that the VMs will boot, selected by the same rules as in the Vagrantfile.
 *
 * @param name the box, or the release that the Packer image is based on
 */
record VagrantBox(String name, Source source) {

    /** Where the box comes from. */
    enum Source {
        PACKER,
        /** A URL of CentOS, AlmaLinux or the user. */
        URL,
        /** AlmaLinux, because CentOS has no box for this provider and CPU. */
        FALLBACK,
        /** Vagrant's registry, unless the box was added before. */
        REGISTRY,
    }

    static final String LIBVIRT = "libvirt";
    static final String VIRTUALBOX = "virtualbox";

    private static final String FORMER_DEFAULT = "bento/centos-stream-10";

    private static final Pattern END_OF_LIFE =
            Pattern.compile("centos/[78]|generic/.*|bento/centos-[78].*|.*centos[-/]?stream-?8.*");

    private static final Pattern CENTOS = Pattern.compile("centos/stream(9|10)");
    private static final Pattern WITH_URL = Pattern.compile("almalinux/(9|10|10-x86_64_v2)|.*://.*");

    /** Precedence: {@code LAB_BOX}, then the Packer image, then lab.yaml. */
    static VagrantBox of(LiveLab lab, Map<String, String> variables, String provider, boolean arm) {
        var chosen = variables.getOrDefault("LAB_BOX", "");
        if (!chosen.isEmpty()) {
            return named(chosen, provider, arm);
        }
        var baked = lab.folder().path().resolveSibling("packer/output/metadata.json");
        var image = Files.exists(baked) ? packerImage(baked, provider) : Optional.<VagrantBox>empty();
        if (image.isPresent()) {
            return image.get();
        }
        var box = lab.spec().box();
        if (box.written().isObject()) {
            return new VagrantBox(box.toString(), Source.URL);
        }
        var name = box.toString().equals(FORMER_DEFAULT) ? BoxSource.DEFAULT : box;
        return named(name.toString(), provider, arm);
    }

    private static VagrantBox named(String name, String provider, boolean arm) {
        var centos = CENTOS.matcher(name);
        if (!centos.matches()) {
            return new VagrantBox(name, WITH_URL.matcher(name).matches() ? Source.URL : Source.REGISTRY);
        }
        return !arm && (provider.equals(LIBVIRT) || provider.equals(VIRTUALBOX))
                ? new VagrantBox(name, Source.URL)
                : new VagrantBox("almalinux/" + centos.group(1), Source.FALLBACK);
    }

    private static Optional<VagrantBox> packerImage(Path metadata, String provider) {
        try {
            var json = new JsonMapper().readTree(metadata.toFile());
            var release = json.path("description").asText();
            return json.path("versions")
                    .valueStream()
                    .filter(it -> it.findValuesAsText("name").contains(provider))
                    .reduce((_, later) -> later)
                    .map(it -> new VagrantBox(it.path("description").asText(release), Source.PACKER));
        } catch (IOException e) {
            throw new LabException(
                    LabException.Kind.CONFIGURATION,
                    metadata + " cannot be read: remove its folder, and run packer build again",
                    e);
        }
    }

    boolean isEndOfLife() {
        return END_OF_LIFE.matcher(name).matches();
    }

    /** The x86-64 microarchitecture level that it requires. */
    int level() {
        if (name.matches(".*centos[-/]?stream-?10.*|.*almalinux/10")) {
            return 3;
        }
        return name.matches(".*centos[-/]?stream-?9.*|.*almalinux/(9|10-x86_64_v2)") ? 2 : 1;
    }
}
