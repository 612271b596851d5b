package turtlelab.labctl.relay;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Where bytes go on to their receiver, for one thread at a time. */
interface Outlet {

    void pass(ByteBuffer bytes) throws IOException, InterruptedException;

    /** What becomes of them now. */
    Weather weather();
}
