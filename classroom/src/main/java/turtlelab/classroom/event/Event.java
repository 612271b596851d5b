package turtlelab.classroom.event;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Something that was seen of a lab. As JSON it has its components, {@code type} (the record's name)
 * and {@code at}; names of types and of enum constants are in lower case, what is empty is left
 * out. Times are milliseconds of the wall clock, nodes go by their names.
 */
public sealed interface Event {
    /** The nodes of the lab, in their order; one that is missing here is gone. */
    @JsonTypeName("lab")
    record Lab(String engine, String driver, List<String> nodes) implements Event {}

    /**
     * How a node is. Unless it is {@code HEALTHY} or {@code UNHEALTHY}, its role, log and patience
     * are not known.
     */
    @JsonTypeName("node")
    record Node(String name, Condition condition, String reason) implements Event {}

    /** What a node takes itself for. */
    @JsonTypeName("role")
    record Role(String name, Office role, long term, Optional<String> leader, Optional<String> vote)
            implements Event {}

    /** How long a node still waits for a leader, in milliseconds of lab time. */
    @JsonTypeName("patience")
    record Patience(String name, long left, long length) implements Event {}

    /**
     * The end of a node's log.
     *
     * @param last empty where the node tells only what is committed
     * @param entries those that are new or changed; they replace all from the first of them on
     */
    @JsonTypeName("log")
    record Log(String name, Optional<Long> last, long commit, long applied, List<Entry> entries)
            implements Event {}

    /**
     * A message between members; told again under its number when its fate changes.
     *
     * @param kind such as {@code heartbeat}, {@code append}, {@code vote}, {@code vote-granted}
     * @param arrives when it does or did; empty for one that is held or lost
     */
    @JsonTypeName("message")
    record Message(
            long number,
            String from,
            String to,
            String kind,
            long term,
            long index,
            int entries,
            long sent,
            Optional<Long> arrives,
            Fate fate)
            implements Event {}

    /** What went over a link since it was last told, and is not told as single messages. */
    @JsonTypeName("flow")
    record Flow(String from, String to, Map<String, Long> kinds, long bytes) implements Event {}

    /** The members, as the node that knows best has them. */
    @JsonTypeName("members")
    record Members(List<Member> members) implements Event {}

    /** All faults that hold now. */
    @JsonTypeName("faults")
    record Faults(List<Fault> faults) implements Event {}

    /**
     * A key has changed.
     *
     * @param value its beginning; empty when the key was deleted
     */
    @JsonTypeName("key")
    record Key(long revision, String key, Optional<String> value, boolean leased)
            implements Event {}

    /** More keys have changed than are told one by one. */
    @JsonTypeName("unlisted")
    record Unlisted(long keys) implements Event {}

    /**
     * How the time of the turtles runs.
     *
     * @param rate 1, 0.1, 0.01, or 0 when it goes by hand
     * @param remark what a user should know of it, or why it cannot be changed
     */
    @JsonTypeName("clock")
    record Clock(double rate, boolean changeable, String remark) implements Event {}

    /** One sentence on what happens now. */
    @JsonTypeName("caption")
    record Caption(String text) implements Event {}

    /** A line of the time line; its node may be none. */
    @JsonTypeName("moment")
    record Moment(Topic topic, Optional<String> node, String text) implements Event {}

    /**
     * Where the learner is; the name is empty when no lesson runs.
     *
     * @param step from 1
     * @param text of the step, in the Markdown of lessons
     * @param unmet the first condition that is not met; empty when the step is done
     * @param hints those that were asked for
     * @param why the point of the lesson, once it is finished
     * @param notice what the teacher has said
     */
    @JsonTypeName("lesson")
    record Lesson(
            String name,
            String title,
            String goal,
            int step,
            int steps,
            String text,
            Optional<Prediction> prediction,
            Optional<String> unmet,
            List<String> hints,
            Optional<String> why,
            Optional<String> notice)
            implements Event {}

    /**
     * A question before the deed.
     *
     * @param chosen the number of the learner's answer, from 1
     * @param right like {@code because} told once the step is met
     */
    record Prediction(
            String ask,
            List<String> answers,
            Optional<Integer> chosen,
            Optional<Integer> right,
            Optional<String> because) {}

    /**
     * An entry of a log.
     *
     * @param kind such as {@code put}, {@code members}, {@code empty}
     * @param key empty where it has none
     */
    record Entry(long index, long term, String kind, String key) {}

    /** A member of the cluster; one that never started goes by its node's name, or its ID. */
    record Member(String id, String name, boolean learner, boolean started) {}

    /** A fault, of nodes or of links. */
    record Fault(
            int id,
            String kind,
            String words,
            List<String> nodes,
            List<Link> links,
            Optional<Long> ends) {}

    /** One direction between two nodes. */
    record Link(String from, String to) {}

    /** How a node is, seen from outside. */
    enum Condition {
        HEALTHY,
        UNHEALTHY,
        PAUSED,
        STOPPED,
        UNKNOWN
    }

    /** A role in Raft; {@code ASKING} is in a pre-vote. */
    enum Office {
        FOLLOWER,
        ASKING,
        CANDIDATE,
        LEADER,
        LEARNER
    }

    /** What has become of a message. */
    enum Fate {
        PASSED,
        HELD,
        LOST
    }

    /** What a moment is about. */
    enum Topic {
        ELECTION,
        NODE,
        FAULT,
        MEMBERS,
        CLIENT,
        CLOCK,
        NOTE
    }
}
