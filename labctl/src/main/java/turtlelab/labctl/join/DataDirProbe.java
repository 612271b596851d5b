package turtlelab.labctl.join;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** A probe of a turtled or etcd data dir for the member that used it. */
public record DataDirProbe(Path path) {
    /** Whether no node has ever started there; a lock file or lost+found does not count. */
    public boolean isFresh() {
        var member = path.resolve("member");
        return Stream.of("wal", "snap", "identity", "state.mv").noneMatch(name -> Files.exists(member.resolve(name)));
    }

    /** The member ID, if readable: turtled stores it in a file, etcd does not. */
    public Optional<Long> member() {
        try (var lines = Files.lines(path.resolve("member/identity"))) {
            return lines.filter(line -> line.matches("member [0-9a-f]{1,16}"))
                    .map(line -> Long.parseUnsignedLong(line.substring(7), 16))
                    .findFirst();
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
