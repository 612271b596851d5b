package turtlelab.node.state;

import java.util.List;
import turtlelab.node.state.alarm.RaisedAlarm;
import turtlelab.node.state.kv.KvResult;
import turtlelab.node.state.v2.V2Result;
import turtlelab.node.state.v2.auth.V2AuthAnswer;

/**
 * The result of applying a command. A rejection is as deterministic as any other result.
 */
public sealed interface Result {
    /**
 * Success without data.
 */
    record Done() implements Result {}

    /**
 * The v3 response and the store's revision after it.
 */
    record Kv(KvResult answer, long revision) implements Result {}

    /**
 * The v2 response (success or error) with the tree's index.
 */
    record V2(V2Result answer) implements Result {}

    /**
 * The result of a change to v2 users and roles.
 */
    record V2Auth(V2AuthAnswer answer) implements Result {}

    /**
 * The alarms raised or disarmed; empty if there was nothing to disarm.
 */
    record Alarmed(List<RaisedAlarm> alarms) implements Result {
        public Alarmed {
            alarms = List.copyOf(alarms);
        }
    }

    /** Refused by the state's rules; nothing changed. */
    record Refused(Rejection rejection) implements Result {}
}
