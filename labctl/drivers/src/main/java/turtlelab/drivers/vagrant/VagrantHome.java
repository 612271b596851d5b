package turtlelab.drivers.vagrant;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import turtlelab.common.base.Json;
import turtlelab.common.text.AtomicFile;
import turtlelab.drivers.exec.LabException;

/**
 * What Vagrant's home knows about the machines of all the user's folders. Vagrant's index keeps the old path of a
 * folder that was moved, so our Vagrantfile also writes a claim for each machine: a file with its folder and network.
 */
public record VagrantHome(Path path) {
    private static final String FOLDER = "folder";

    /**
     * A lab in another folder.
     *
     * @param network the first three numbers of its addresses
     */
    public record OtherLab(Path folder, String provider, String network) {}

    public static VagrantHome of(Map<String, String> environment) {
        var home = environment.getOrDefault("USERPROFILE", environment.getOrDefault("HOME", ""));
        return new VagrantHome(Path.of(environment.getOrDefault("VAGRANT_HOME", home + "/.vagrant.d")));
    }

    /**
     * Adopts the machines of a folder that was moved.
     *
     * @throws LabException if the folder is a copy, whose records lead to the original's machines
     */
    void checkOwnership(VagrantFolder folder) {
        for (var machine : folder.machines()) {
            var id = readLine(machine.resolve("id"));
            var claim = readObject(claimFile(id));
            var owner = claim.path(FOLDER).asText(readLine(machine.resolve("vagrant_cwd")));
            if (owner.isEmpty() || isSame(Path.of(owner), folder.project())) {
                continue;
            }
            var original = Path.of(owner).resolve(folder.project().relativize(machine));
            if (readLine(original.resolve("id")).equals(id)) {
                throw LabException.refused(("this folder is a copy of %s, and its records lead to that lab's machines."
                                + " To make it a lab of its own, delete the folders .vagrant and .lab here,"
                                + " and run `vagrant up`")
                        .formatted(Path.of(owner)));
            }
            writeClaim(id, claim.put(FOLDER, folder.project().toString()));
        }
    }

    /** The labs of all other folders, also of those that were moved or deleted while they had machines. */
    public List<OtherLab> findOthers(VagrantFolder own) {
        var indexed = readObject(path.resolve("data/machine-index/index")).path("machines");
        var others = new LinkedHashSet<OtherLab>();
        var folders = new ArrayList<String>();
        for (var claim : readClaimsOutside(own)) {
            folders.add(claim.path(FOLDER).asText());
            if (indexed.has(claim.path("index_uuid").asText())) {
                others.add(new OtherLab(
                        Path.of(claim.path(FOLDER).asText()),
                        claim.path("provider").asText(),
                        claim.path("prefix").asText()));
            }
        }
        indexed.forEach(it -> folders.add(it.path("vagrantfile_path").asText()));
        for (var name : folders) { // a machine of an earlier release has no claim, or one with only its folder
            var other = new VagrantFolder(Path.of(name));
            if (other.hasLab() && !isSame(other.project(), own.project())) {
                others.add(new OtherLab(
                        other.project(),
                        other.provider().orElse(""),
                        other.network().orElse("")));
            }
        }
        return List.copyOf(others);
    }

    private List<JsonNode> readClaimsOutside(VagrantFolder own) {
        var owned = own.machines().stream()
                .map(it -> claimFile(readLine(it.resolve("id"))))
                .toList();
        try (var files = Files.list(claims())) {
            return files.filter(it -> !owned.contains(it))
                    .<JsonNode>map(VagrantHome::readObject)
                    .toList();
        } catch (IOException _) { // no machine has been claimed yet
            return List.of();
        }
    }

    private void writeClaim(String id, ObjectNode claim) {
        try {
            Files.createDirectories(claims());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        AtomicFile.write(claimFile(id), Json.write(claim));
    }

    private Path claims() {
        return path.resolve("data/turtlelab");
    }

    private Path claimFile(String id) {
        return claims().resolve(id.replaceAll("[^\\w-]", "_") + ".json");
    }

    private static boolean isSame(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException _) { // one of them no longer exists
            return false;
        }
    }

    private static String readLine(Path file) {
        try {
            return Files.readString(file).lines().findFirst().orElse("");
        } catch (IOException _) {
            return "";
        }
    }

    private static ObjectNode readObject(Path file) {
        try {
            if (Json.read(Files.readString(file)) instanceof ObjectNode object) {
                return object;
            }
        } catch (IOException _) { // it was never written
        }
        return JsonNodeFactory.instance.objectNode();
    }
}
