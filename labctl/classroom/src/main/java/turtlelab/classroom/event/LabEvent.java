package turtlelab.classroom.event;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An observation of a lab. Its JSON has the components, {@code type} (the record's name) and {@code
 * at}; type and enum names are lower case, and absent values are omitted. Times are wall-clock
 * milliseconds, and nodes are identified by name.
 */
public sealed interface LabEvent {
    /**
     * The nodes of the lab, in their order; one that is missing here is gone.
     *
     * @param warning says which safety rule a challenge has turned off
     */
    @JsonTypeName("lab")
    record Lab(String engine, String driver, List<String> nodes, Optional<String> warning) implements LabEvent {
        public Lab(String engine, String driver, List<String> nodes) {
            this(engine, driver, nodes, Optional.empty());
        }
    }

    /**
     * A node's health. Unless it is {@code HEALTHY} or {@code UNHEALTHY}, its role, log and
     * election timer are unknown.
     */
    @JsonTypeName("node")
    record Node(String name, Health condition, String reason) implements LabEvent {}

    /** The Raft role that a node reports. */
    @JsonTypeName("role")
    record Role(String name, RaftRole role, long term, Optional<String> leader, Optional<String> vote)
            implements LabEvent {}

    /** A node's election timer, in milliseconds of lab time. */
    @JsonTypeName("patience")
    record Patience(String name, long left, long length) implements LabEvent {}

    /**
     * The tail of a node's log.
     *
     * @param last empty if the node reports only its commit index
     * @param entries new or changed entries; they replace the log from the first of them on
     */
    @JsonTypeName("log")
    record Log(String name, Optional<Long> last, long commit, long applied, List<Entry> entries) implements LabEvent {}

    /**
     * A Raft message; published again under the same number when its delivery state changes.
     *
     * @param kind such as {@code heartbeat}, {@code append}, {@code vote}, {@code vote-granted}
     * @param arrives the arrival time; empty if held or dropped
     * @param fields the other arguments, such as {@code prevLogIndex}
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
            Delivery fate,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            Map<String, Long> fields)
            implements LabEvent {}

    /**
     * A node has refused or ignored a message in slow motion.
     *
     * @param prevLogIndex that of an append, and otherwise 0
     * @param reason a clause that follows the receiver's name
     */
    @JsonTypeName("rejection")
    record Rejection(String from, String to, String kind, long term, long prevLogIndex, String reason)
            implements LabEvent {}

    /**
     * A client's request to a node in slow motion; published again under the same number with its response. The node
     * reports when the call began and ended, or 0.
     */
    @JsonTypeName("call")
    record Call(
            String name, long number, String request, Optional<String> response, boolean failed, long began, long ended)
            implements LabEvent {}

    /** A leader's view of the other members' logs; repeated each second while it leads. */
    @JsonTypeName("progress")
    record Progress(String name, List<PeerIndexes> peers) implements LabEvent {}

    /** A leader's nextIndex and matchIndex for one member. */
    record PeerIndexes(String name, long nextIndex, long matchIndex) {}

    /** A link's traffic since the last report, except messages reported individually. */
    @JsonTypeName("flow")
    record Flow(String from, String to, Map<String, Long> kinds, long bytes) implements LabEvent {}

    /**
     * A sample of a node's metrics.
     *
     * @param fsyncMillis the mean WAL fsync time since the last sample; empty if there was no fsync
     * @param leaderChanges since the node started
     */
    @JsonTypeName("metrics")
    record Metrics(String name, Optional<Double> fsyncMillis, long leaderChanges, long dbBytes) implements LabEvent {}

    /**
     * What an operator looks at besides the {@link Metrics}. A figure that could not be read is empty.
     *
     * @param alarm {@code none}, {@code NOSPACE} or {@code CORRUPT}
     * @param certificateExpires when the first of its server and peer certificates does; empty without TLS, or if
     *     neither can be read
     */
    @JsonTypeName("figures")
    record Figures(
            String name,
            Optional<Long> dbBytes,
            Optional<Long> dbInUseBytes,
            Optional<Long> quotaBytes,
            Optional<String> alarm,
            boolean tls,
            Optional<Long> certificateExpires)
            implements LabEvent {}

    /** The cluster ID that a node reports, in hex. */
    @JsonTypeName("cluster")
    record Cluster(String name, String id) implements LabEvent {}

    /** The membership and ID of the lab's largest cluster, from its most up-to-date node. */
    @JsonTypeName("members")
    record Members(List<Member> members, Optional<String> cluster) implements LabEvent {
        public Members(List<Member> members) {
            this(members, Optional.empty());
        }
    }

    /** All active faults. */
    @JsonTypeName("faults")
    record Faults(List<Fault> faults) implements LabEvent {}

    /**
     * A key has changed.
     *
     * @param value its beginning; empty when the key was deleted
     */
    @JsonTypeName("key")
    record Key(long revision, String key, Optional<String> value, boolean leased) implements LabEvent {}

    /** The number of changed keys that are not reported individually. */
    @JsonTypeName("unlisted")
    record Unlisted(long keys) implements LabEvent {}

    /** The keys that were reported so far may no longer hold, for example after a restore. */
    @JsonTypeName("keys-reset")
    record KeysReset() implements LabEvent {}

    /**
     * The speed of the lab clock.
     *
     * @param rate 1, 0.1, 0.01, or 0 in manual mode
     * @param remark a note for the user, or why the rate cannot be changed
     */
    @JsonTypeName("clock")
    record Clock(double rate, boolean changeable, String remark) implements LabEvent {}

    /** One sentence on what happens now. */
    @JsonTypeName("caption")
    record Caption(String text) implements LabEvent {}

    /** A timeline entry, optionally about one node. */
    @JsonTypeName("moment")
    record Moment(Topic topic, Optional<String> node, String text) implements LabEvent {}

    /**
     * The participant's progress; the name is empty when no lesson runs.
     *
     * @param step from 1
     * @param text the step's Markdown
     * @param unmet the first unmet condition; empty when the step is done
     * @param hints the hints requested so far
     * @param why the lesson's takeaway, once it is finished
     * @param notice the trainer's message
     * @param html the HTML of each Markdown text in this event, by that text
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
            Optional<String> notice,
            Optional<Map<String, String>> html,
            Optional<StepControls> controls)
            implements LabEvent {}

    /**
     * What a participant can do in a step.
     *
     * @param began when the lesson was started or reset
     * @param commands those of {@code lesson run}, in its order
     * @param question a question about the live cluster
     * @param choices its possible answers; none for free text
     * @param usesIncident whether an incident is a part of the lesson, and does not replace it
     */
    record StepControls(
            long began,
            List<String> commands,
            Optional<String> question,
            List<String> choices,
            boolean usesIncident,
            Optional<StepGuide> guide) {}

    /**
     * What the page shows and hides in a step.
     *
     * @param tools the groups of controls that it needs
     * @param warnings why an action would make it a dead end, by the verb and its node or key
     * @param wasChecked whether the participant has asked what is missing
     * @param result what a challenge has shown
     * @param undo the move that {@code lesson undo} would take back
     * @param setup the progress of a setup that is under way; empty also if the setup has failed
     */
    record StepGuide(
            List<String> tools,
            Map<String, String> warnings,
            boolean wasChecked,
            boolean deadEnd,
            Optional<String> result,
            boolean settingUp,
            Optional<String> undo,
            Optional<String> setup,
            Optional<MoveGuide> moves) {}

    /**
     * The moves of a paused lesson.
     *
     * @param departure in a dead end, the move before which the step could still be finished
     * @param next the first of these patterns that fits a held message names the step's next move
     */
    record MoveGuide(List<UndoableMove> made, Optional<UndoableMove> departure, List<MessagePattern> next) {}

    /** A move with its number for {@code lesson undo --from}, and that of its message or 0. */
    record UndoableMove(int number, long message, String text) {}

    /** The messages to deliver or drop. An empty list matches everything. */
    record MessagePattern(List<String> from, List<String> to, List<String> kinds, boolean drop) {}

    /** The first leases of the cluster, and the locks and elections whose keys they hold. */
    @JsonTypeName("leases")
    record Leases(List<Lease> leases, List<Lock> locks) implements LabEvent {}

    /** A lease with its ID in hex, its remaining and granted seconds, and its first keys. */
    record Lease(String id, long left, long granted, List<String> keys) {}

    /** A lock or election with the lease IDs of its holder and then its waiters. */
    record Lock(String name, List<String> queue) {}

    /** The latest acknowledged write of an incident's shop, with its latency. */
    @JsonTypeName("order")
    record Order(long acknowledged, long millis) implements LabEvent {}

    /** The lessons and incidents, the names of the completed lessons, and the tracks of the course. */
    @JsonTypeName("course")
    record Course(
            List<CourseItem> lessons,
            List<CourseItem> incidents,
            List<String> finished,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            List<CourseTrack> tracks)
            implements LabEvent {}

    /** A part of the course, with the names of its lessons. */
    record CourseTrack(String title, List<String> lessons) {}

    /** A lesson or incident that can be started, with the file name of its pack unless it is built in. */
    record CourseItem(String name, String title, String track, int minutes, Optional<String> pack) {}

    /** The lab's open or last incident, if any. */
    @JsonTypeName("pager")
    record Pager(Optional<Incident> incident) implements LabEvent {}

    /**
     * An attempt at an incident.
     *
     * @param name {@code random} while the name is hidden
     * @param state {@code open}, {@code repaired} or {@code given-up}
     * @param costs the points taken off, with their reasons
     * @param debrief the lines of the report, once it has ended
     */
    record Incident(
            String name,
            String state,
            String headline,
            String text,
            long began,
            Optional<Long> ended,
            String par,
            int points,
            List<String> costs,
            List<String> hints,
            List<String> debrief) {}

    /**
     * A question asked before the action.
     *
     * @param chosen the number of the participant's answer, from 1
     * @param right revealed, like {@code because}, once the step is done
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
     * @param value the start of a put's value, if the node reports it
     */
    record Entry(long index, long term, String kind, String key, Optional<String> value) {}

    /** A member of the cluster; one that never started goes by its node's name, or its ID. */
    record Member(String id, String name, boolean learner, boolean started) {}

    /** A fault, of nodes or of links. */
    record Fault(int id, String kind, String words, List<String> nodes, List<Link> links, Optional<Long> ends) {}

    /** One direction between two nodes. */
    record Link(String from, String to) {}

    /** A node's health, observed from outside. */
    enum Health {
        HEALTHY,
        UNHEALTHY,
        PAUSED,
        STOPPED,
        UNKNOWN
    }

    /** A role in Raft; {@code ASKING} is in a pre-vote. */
    enum RaftRole {
        FOLLOWER,
        ASKING,
        CANDIDATE,
        LEADER,
        LEARNER
    }

    /** The delivery state of a message. */
    enum Delivery {
        PASSED,
        HELD,
        LOST
    }

    /** The category of a timeline entry. */
    enum Topic {
        ELECTION,
        NODE,
        FAULT,
        MEMBERS,
        CLIENT,
        CLOCK,
        NOTE,
        COMMIT,
        OVERWRITE
    }
}
