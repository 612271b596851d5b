package turtlelab.classroom.lesson;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The lab that a lesson begins with; it is made in the order of these components.
 *
 * @param serve commands that run in the background as long as the lab
 * @param first lines that are played before there is a node
 * @param nodes so many found a cluster, and run
 * @param waiting the nodes behind those, which are made and not started, with flags of their own;
 *     those without flags are founders, too
 * @param then lines that are played last
 */
public record Start(
        List<Line.Run> serve,
        List<Line> first,
        String engine,
        String relay,
        int nodes,
        List<Map<String, String>> waiting,
        Map<String, String> keys,
        Optional<String> leader,
        List<Line> then) {

    /** How many nodes are made. */
    public int size() {
        return nodes + waiting.size();
    }

    public boolean needsEtcd() {
        return engine.equals("etcd");
    }
}
