package turtlelab.node.storage;

import java.io.IOException;
import turtlelab.node.base.Bytes;

/**
 * A consumer of a snapshot's content, in order: its metadata, then each table's entries.
 */
public interface ImageSink {
    /**
 * Discards everything; used for validation.
 */
    ImageSink NOBODY =
            new ImageSink() {
                @Override
                public void header(Mark mark) {}

                @Override
                public void table(String name) {}

                @Override
                public void entry(Bytes key, Bytes value) {}
            };

    void header(Mark mark) throws IOException;

    void table(String name);

    void entry(Bytes key, Bytes value);
}
