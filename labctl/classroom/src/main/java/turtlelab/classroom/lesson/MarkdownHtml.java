package turtlelab.classroom.lesson;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.ListItem;
import org.commonmark.renderer.html.CoreHtmlNodeRenderer;
import org.commonmark.renderer.html.HtmlNodeRendererContext;
import org.commonmark.renderer.html.HtmlRenderer;
import org.commonmark.renderer.html.HtmlWriter;

/**
 * A renderer of lesson Markdown for the page. Raw HTML stays text, an image becomes its
 * description, and a link must be https and shows its address. Commands are marked with {@code
 * data-command}.
 */
public final class MarkdownHtml extends CoreHtmlNodeRenderer {
    private static final HtmlRenderer RENDERER = HtmlRenderer.builder()
            .extensions(List.of(TablesExtension.create()))
            .escapeHtml(true)
            .nodeRendererFactory(MarkdownHtml::new)
            .build();

    private final HtmlWriter out;

    private MarkdownHtml(HtmlNodeRendererContext context) {
        super(context);
        out = context.getWriter();
    }

    public static String of(String markdown) {
        return RENDERER.render(LessonMarkdown.parse(markdown)).strip();
    }

    @Override
    public void visit(Image image) {
        visitChildren(image);
    }

    @Override
    public void visit(Link link) {
        visitChildren(link);
        var address = link.getDestination();
        if (address.startsWith("https://")) {
            out.text(" (");
            out.tag("a", Map.of("href", address, "target", "_blank", "rel", "noreferrer"));
            out.text(address);
            out.tag("/a");
            out.text(")");
        }
    }

    @Override
    public void visit(ListItem item) {
        out.tag("li", marked(LessonMarkdown.command(item)));
        visitChildren(item);
        out.tag("/li");
    }

    @Override
    public void visit(FencedCodeBlock fence) {
        out.tag("pre");
        for (var line : LessonMarkdown.lines(fence)) {
            out.tag("span", marked(line.command()));
            out.text(line.text() + "\n");
            out.tag("/span");
        }
        out.tag("/pre");
    }

    private static Map<String, String> marked(Optional<String> command) {
        return command.map(it -> Map.of("data-command", it)).orElse(Map.of());
    }
}
