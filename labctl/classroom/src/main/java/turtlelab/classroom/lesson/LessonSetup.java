package turtlelab.classroom.lesson;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import turtlelab.common.labcontrol.SafetyRule;

/**
 * The initial lab of a lesson, set up in the order of these components.
 *
 * @param serve commands that run in the background for the lab's lifetime
 * @param first lines run before any node exists
 * @param engine empty for the participant's choice
 * @param settings flags of all nodes
 * @param nodes the number of nodes that bootstrap the cluster
 * @param waiting the flags of further nodes that are created but not started; those without flags
 *     are initial members too
 * @param then lines run last
 * @param ruleOff the rule that a challenge turns off after those lines
 */
public record LessonSetup(
        List<LessonLine.Run> serve,
        List<LessonLine> first,
        String engine,
        String relay,
        boolean tls,
        Map<String, String> settings,
        int nodes,
        List<Map<String, String>> waiting,
        Map<String, String> keys,
        Optional<String> leader,
        List<LessonLine> then,
        Optional<SafetyRule> ruleOff) {

    /** How many nodes are made. */
    public int size() {
        return nodes + waiting.size();
    }

    public boolean needsEtcd() {
        return engine.equals("etcd");
    }

    /** The same lab, with all rules. */
    public LessonSetup withAllRules() {
        return new LessonSetup(
                serve, first, engine, relay, tls, settings, nodes, waiting, keys, leader, then, Optional.empty());
    }
}
