package turtlelab.ctl.v2;

import java.util.ArrayList;
import java.util.List;
import turtlelab.ctl.flag.CtlFailure;
import turtlelab.ctl.flag.FlagFailure;
import turtlelab.ctl.flag.Flags;
import turtlelab.ctl.flag.GoFlags;
import turtlelab.ctl.setting.Setting;
import turtlelab.ctl.v2.call.Call;
import turtlelab.ctl.v2.call.V2Flags;

/**
 * The v2 etcdctl, which parses the command line and runs the command.
 */
public final class V2Program {

    private static final int USAGE = 1;

    private final Setting setting;

    public V2Program(Setting setting) {
        this.setting = setting;
    }

    /**
 * Parses this command's flags and arguments.
 * @param words the whole command line, including the command
 * @throws CtlFailure if a flag is invalid
 */
    public Flags flags(V2Verb verb, List<String> words) {
        var known = new ArrayList<>(V2Flags.GLOBAL);
        known.addAll(verb.flags());
        try {
            var flags = new GoFlags(known).parse(words, ownWords(verb));
            V2Flags.addEnvironment(flags, setting);
            return flags.withWords(flags.words().subList(verb.size(), flags.words().size()));
        } catch (FlagFailure e) {
            setting.streams().out().println("Incorrect Usage: " + e.getMessage());
            throw new CtlFailure(USAGE, String.valueOf(e.getMessage()));
        }
    }

    /**
 * The number of positional arguments before a child command begins.
 */
    private static int ownWords(V2Verb verb) {
        return verb == V2Verb.EXEC_WATCH ? 2 : Integer.MAX_VALUE;
    }

    /**
 * Runs the command.
 * @throws CtlFailure if it fails
 */
    public void run(V2Verb verb, Flags flags) throws InterruptedException {
        verb.run(new Call(flags, setting));
    }
}
