package turtlelab.classroom.command;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The addresses, files and programs that a lesson may name. Lines are checked twice: when they are
 * parsed, and with their placeholders expanded, because a lesson controls what it captures.
 *
 * @param isAddress tests {@code HOST:PORT} or {@code HOST}
 * @param binaries the only programs that nodes may be switched to
 */
public record LessonScope(Predicate<String> isAddress, String scratch, String certs, List<String> binaries) {
    /** The scope before a lab exists. */
    public static final LessonScope UNEXPANDED = new LessonScope(
            it -> it.matches("(\\{[a-z0-9.-]+}|localhost|127(\\.\\d+){3})(:\\d+)?"),
            "{scratch}",
            "{certs}",
            List.of("{older-etcd}", "{newer-etcd}"));

    private static final Pattern ADDRESS = Pattern.compile("(?:[\\w{}.-]+=)?(?:https?://)?([^/]+)(/[\\w{}/-]*)?");

    /** Checks a comma-separated list of addresses or URLs, each with an optional member name. */
    public void checkAddresses(String list) {
        for (var item : list.split(",", -1)) {
            var parts = ADDRESS.matcher(item);
            if (!parts.matches() || !isAddress.test(parts.group(1))) {
                throw new RefusedLineException(
                        "'%s' is not an address of the lab: use a placeholder such as {turtle1}".formatted(item));
            }
        }
    }

    public void checkFile(String path) {
        if (!isBelow(scratch, path)) {
            throw new RefusedLineException("'%s' is outside the lesson's folder: use {scratch}/NAME".formatted(path));
        }
    }

    public void checkCertificate(String path) {
        if (!isBelow(certs, path)) {
            checkFile(path);
        }
    }

    private static boolean isBelow(String folder, String path) {
        return path.matches(Pattern.quote(folder) + "(/[\\w{][\\w{}. -]*)+");
    }

    /** Checks a flag of the nodes. */
    public void checkSetting(String flag, String value) {
        if (!flag.matches("[a-z][a-z0-9-]*") || flag.matches(".*(dir|file|prefix|outputs?|json|cert|key)|auth-token")) {
            throw new RefusedLineException("use a flag of turtled that names no file");
        }
        if (flag.matches(".*(urls|address|endpoints|-proxy|-server)|seeds|discovery|initial-cluster")) {
            checkAddresses(value);
        } else if (!value.matches(flag.equals("discovery-srv") ? "[\\w.-]+\\.test" : "[\\w{}*.,=+-]*")) {
            throw RefusedLineException.beyondTheLab(value);
        }
    }
}
