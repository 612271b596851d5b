package turtlelab.node.snapshot;

import java.io.IOException;
import turtlelab.node.storage.ImageSink;

/**
 * The content of a snapshot file in one of its formats. Both methods throw, with the reason, if it is damaged.
 */
sealed interface Form permits DatabaseForm, ImageForm {
    /**
 * Validates all content without retaining it.
 */
    Inventory check() throws IOException;

    /**
 * Sends the state's tables to the sink, without the metadata.
 */
    void read(ImageSink sink) throws IOException;
}
