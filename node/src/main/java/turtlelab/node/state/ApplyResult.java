package turtlelab.node.state;

import java.util.List;
import turtlelab.node.state.alarm.RaisedAlarm;
import turtlelab.node.state.mvcc.AppliedWrite;
import turtlelab.node.state.mvcc.KvResult;
import turtlelab.node.state.v2.V2Result;
import turtlelab.node.state.v2.auth.V2AuthResult;

/** The result of applying a command. A rejection is as deterministic as any other result. */
public sealed interface ApplyResult {
    /** Success without data. */
    record Done() implements ApplyResult {}

    /** The v3 response and the store's revision after it. */
    record Kv(KvResult response, long revision) implements ApplyResult {}

    /** A v3 write whose response must be read from the history, and the store's revision after it. */
    record KvDeferred(AppliedWrite write, long revision) implements ApplyResult {}

    /** The v2 response (success or error) with the tree's index. */
    record V2(V2Result response) implements ApplyResult {}

    /** The result of a change to v2 users and roles. */
    record V2Auth(V2AuthResult response) implements ApplyResult {}

    /** The alarms raised or disarmed; empty if there was nothing to disarm. */
    record Alarmed(List<RaisedAlarm> alarms) implements ApplyResult {
        public Alarmed {
            alarms = List.copyOf(alarms);
        }
    }

    /** Refused by the state's rules; nothing changed. */
    record Refused(Rejection rejection) implements ApplyResult {}
}
