package turtlelab.labctl.fault.relay;

import java.io.IOException;
import java.nio.ByteBuffer;

/** A sink that forwards bytes to their receiver. Use it from one thread at a time. */
interface RelaySink {

    void forward(ByteBuffer bytes) throws IOException, InterruptedException;

    /** The faults that currently apply to the bytes. */
    LinkFaults faults();
}
