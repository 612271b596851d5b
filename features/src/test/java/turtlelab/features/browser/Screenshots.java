package turtlelab.features.browser;

import java.awt.Color;
import java.awt.image.BufferedImage;
import java.awt.image.DataBuffer;
import java.awt.image.IndexColorModel;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import net.thucydides.core.steps.events.StepFinishedEvent;
import net.thucydides.core.steps.events.StepStartedEvent;
import net.thucydides.core.steps.session.TestSession;
import net.thucydides.model.screenshots.ScreenshotAndHtmlSource;
import net.thucydides.model.steps.ExecutedStepDescription;

/** A writer of page screenshots for the report, small enough for the README. */
final class Screenshots {
    private static final int COLOURS = 256;

    /** Colours that agree in these bits share a palette entry. */
    private static final int COLOUR_MASK = 0xf0f0f0;

    private Screenshots() {}

    /**
     * Saves {@code view-NAME.png} in the report directory and attaches it to the running scenario.
     */
    static void save(String name, ViewPage page) throws IOException {
        var report = Path.of(System.getProperty("serenity.outputDirectory", "target/site/serenity"));
        var file =
                Files.createDirectories(report).resolve("view-" + name + ".png").toFile();
        var taken = ImageIO.read(new ByteArrayInputStream(page.screenshot()));
        ImageIO.write(quantize(taken), "png", file);
        TestSession.addEvent(new StepStartedEvent(ExecutedStepDescription.withTitle(name)));
        TestSession.addEvent(new StepFinishedEvent(List.of(new ScreenshotAndHtmlSource(file))));
    }

    /** The page has few colours, and the most frequent ones are enough for it. */
    private static BufferedImage quantize(BufferedImage full) {
        int width = full.getWidth();
        int height = full.getHeight();
        var pixels = full.getRGB(0, 0, width, height, null, 0, width);
        var palette = maxFrequent(pixels);
        var model = new IndexColorModel(8, palette.length, palette, 0, false, -1, DataBuffer.TYPE_BYTE);
        var small = new BufferedImage(width, height, BufferedImage.TYPE_BYTE_INDEXED, model);
        var known = new HashMap<Integer, Integer>();
        var indexes = Arrays.stream(pixels).map(pixel -> known.computeIfAbsent(pixel, it -> nearest(palette, it)));
        small.getRaster().setPixels(0, 0, width, height, indexes.toArray());
        return small;
    }

    private static int[] maxFrequent(int[] pixels) {
        var counts = new HashMap<Integer, Integer>();
        Arrays.stream(pixels).forEach(pixel -> counts.merge(pixel, 1, Integer::sum));
        var unlike = new LinkedHashMap<Integer, Integer>();
        counts.entrySet().stream()
                .sorted(Map.Entry.<Integer, Integer>comparingByValue().reversed())
                .forEach(it -> unlike.putIfAbsent(it.getKey() & COLOUR_MASK, it.getKey()));
        return unlike.values().stream()
                .limit(COLOURS)
                .mapToInt(Integer::intValue)
                .toArray();
    }

    private static int nearest(int[] palette, int pixel) {
        var wanted = new Color(pixel);
        return IntStream.range(0, palette.length)
                .boxed()
                .min(Comparator.comparingInt(i -> distance(new Color(palette[i]), wanted)))
                .orElseThrow();
    }

    private static int distance(Color one, Color other) {
        return Math.abs(one.getRed() - other.getRed())
                + Math.abs(one.getGreen() - other.getGreen())
                + Math.abs(one.getBlue() - other.getBlue());
    }
}
