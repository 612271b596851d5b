package turtlelab.node.storage;

import java.io.IOException;
import turtlelab.node.base.Bytes;

/** Who is told what an image holds, from front to end: its mark, then each table's entries. */
public interface ImageSink {
    /** Hears all and keeps nothing: for those who only want it checked. */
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
