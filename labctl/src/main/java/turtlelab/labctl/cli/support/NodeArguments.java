package turtlelab.labctl.cli.support;

import java.util.List;
import java.util.stream.Stream;
import turtlelab.drivers.api.NodeSpec;
import turtlelab.labctl.fault.NodeSelector;
import turtlelab.labctl.lab.LiveLab;
import turtlelab.labctl.provider.CliSession;
import turtlelab.labctl.render.ProgressReporter;

/** The arguments with which a command selects nodes. */
public record NodeArguments(LiveLab lab, CliSession session) {

    /** The help of an argument that selects any number of nodes. */
    public static final String HELP = "Names of nodes, or leader, follower, followers, all.";

    /** The same where it may be left out. */
    public static final String HELP_OR_ALL = "Names of nodes, or leader, follower, followers, all (the default).";

    /** The nodes of these names and roles; all of the lab where none is named. */
    public List<NodeSpec> selectOrAll(List<String> words) throws InterruptedException {
        return words.isEmpty() ? lab.spec().nodes() : selector().select(words);
    }

    /** The words with each role replaced by the names of its nodes, for a command that also takes other names. */
    public List<String> expandRoles(List<String> words) throws InterruptedException {
        var selector = selector();
        if (words.stream().noneMatch(selector::isRole)) {
            return words;
        }
        var known = words.stream()
                .filter(it -> selector.isRole(it) || lab.spec().nodeNames().contains(it))
                .toList();
        var others = words.stream().filter(it -> !known.contains(it));
        return Stream.concat(selector.select(known).stream().map(NodeSpec::name), others)
                .toList();
    }

    public NodeSelector selector() {
        return new NodeSelector(lab, ProgressReporter.ofNotes(session.streams().err()::println));
    }
}
