package turtlelab.classroom.lesson.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;

/** A tee that forwards all output and retains its beginning and end. */
final class OutputTee {
    private static final int HALF = 4096;

    private final ByteArrayOutputStream head = new ByteArrayOutputStream();
    private final byte[] tail = new byte[HALF];
    private long bytesAfterHead;

    PrintStream wrap(PrintStream stream) {
        return new TeeStream(stream);
    }

    /** What was printed, without colours. */
    synchronized String text() {
        var all = new ByteArrayOutputStream();
        all.writeBytes(head.toByteArray());
        for (long i = Math.max(0, bytesAfterHead - HALF); i < bytesAfterHead; i++) {
            all.write(tail[(int) (i % HALF)]);
        }
        return all.toString(UTF_8).replaceAll("\033\\[[0-9;]*[A-Za-z]", "");
    }

    private synchronized void retain(byte[] bytes, int from, int length) {
        for (int i = from; i < from + length; i++) {
            if (head.size() < HALF) {
                head.write(bytes[i]);
            } else {
                tail[(int) (bytesAfterHead++ % HALF)] = bytes[i];
            }
        }
    }

    /**
     * A stream that forwards text as text, since the target may substitute labctl's invoked name.
     */
    private final class TeeStream extends PrintStream {
        private final PrintStream stream;

        TeeStream(PrintStream stream) {
            super(stream, true, stream.charset());
            this.stream = stream;
        }

        @Override
        public void write(int one) {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) {
            retain(bytes, from, length);
            super.write(bytes, from, length);
        }

        @Override
        public void print(String text) {
            var bytes = String.valueOf(text).getBytes(UTF_8);
            retain(bytes, 0, bytes.length);
            stream.print(text);
        }

        @Override
        public void print(Object text) {
            print(String.valueOf(text));
        }

        @Override
        public void println(String text) {
            print(text);
            println();
        }
    }
}
