package turtlelab.node.snapshot;

import java.io.IOException;
import turtlelab.node.storage.ImageSink;

/** How a file holds a state. Both methods throw, with the reason, where it is not whole. */
sealed interface Form permits DatabaseForm, ImageForm {
    /** Reads all of it, and keeps nothing. */
    Inventory check() throws IOException;

    /** Tells the state as tables; the mark is not told. */
    void read(ImageSink sink) throws IOException;
}
