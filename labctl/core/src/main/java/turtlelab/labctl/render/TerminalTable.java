package turtlelab.labctl.render;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A text table whose columns fit their content. In a narrow terminal it first shortens sentences, then leaves out its
 * optional columns, and only then shortens other cells, such as names, which users have to type.
 */
public final class TerminalTable {

    private static final String GAP = "  ";
    private static final String NARROW_GAP = " ";
    private static final int MIN_CELL_WIDTH = 4;

    private static final int MIN_PROSE_WIDTH = 20;

    private final List<List<String>> rows = new ArrayList<>();
    private List<String> optional = List.of();

    public TerminalTable(String... headings) {
        rows.add(List.of(headings));
    }

    /** Adds a row with a cell for each heading. */
    public TerminalTable row(String... cells) {
        if (cells.length != rows.getFirst().size()) {
            throw new IllegalArgumentException("a row of %d cells under %d headings"
                    .formatted(cells.length, rows.getFirst().size()));
        }
        rows.add(List.of(cells));
        return this;
    }

    /** Names the columns that may be left out, the least important first. */
    public TerminalTable withOptional(String... headings) {
        optional = List.of(headings);
        if (!rows.getFirst().containsAll(optional)) {
            throw new IllegalArgumentException(optional + " are not all among " + rows.getFirst());
        }
        return this;
    }

    /** The table as lines of at most this many columns, if it can be made to fit at all. */
    public List<String> lines(int width) {
        var table = this;
        for (var heading : optional) {
            if (table.minWidth() > width) {
                table = table.without(heading);
            }
        }
        return table.format(width);
    }

    private TerminalTable without(String heading) {
        int column = rows.getFirst().indexOf(heading);
        var narrower = new TerminalTable();
        narrower.rows.clear();
        for (var row : rows) {
            var cells = new ArrayList<>(row);
            cells.remove(column);
            narrower.rows.add(cells);
        }
        return narrower;
    }

    /** The width in which nothing but sentences is shortened. */
    private int minWidth() {
        int[] widths = widths();
        return IntStream.range(0, widths.length)
                        .map(it -> isProse(it) ? Math.min(widths[it], MIN_PROSE_WIDTH) : widths[it])
                        .sum()
                + (widths.length - 1) * NARROW_GAP.length();
    }

    private boolean isProse(int column) {
        return rows.stream().skip(1).anyMatch(row -> row.get(column).contains(" "));
    }

    private List<String> format(int width) {
        int[] widths = widths();
        int gaps = widths.length - 1;
        var gap = IntStream.of(widths).sum() + gaps * GAP.length() > width ? NARROW_GAP : GAP;
        int[] cut = cut(widths, width - gaps * gap.length());
        return rows.stream().map(row -> line(row, cut, gap)).toList();
    }

    private int[] widths() {
        return IntStream.range(0, rows.getFirst().size()).map(this::width).toArray();
    }

    private int width(int column) {
        return rows.stream().mapToInt(row -> row.get(column).length()).max().orElse(0);
    }

    private int[] cut(int[] widths, int width) {
        while (IntStream.of(widths).sum() > width) {
            int[] prose = IntStream.range(0, widths.length)
                    .map(it -> isProse(it) ? widths[it] : 0)
                    .toArray();
            int column = prose[widest(prose)] > MIN_PROSE_WIDTH ? widest(prose) : widest(widths);
            if (widths[column] <= MIN_CELL_WIDTH) {
                return widths;
            }
            widths[column]--;
        }
        return widths;
    }

    private static int widest(int[] widths) {
        return IntStream.range(0, widths.length)
                .reduce((a, b) -> widths[b] > widths[a] ? b : a)
                .orElse(0);
    }

    private static String line(List<String> row, int[] widths, String gap) {
        var line = new StringBuilder();
        for (int i = 0; i < widths.length; i++) {
            var cell = cut(row.get(i), widths[i]);
            line.append(i == 0 ? "" : gap).append(cell);
            line.append(" ".repeat(widths[i] - cell.length()));
        }
        return line.toString().stripTrailing();
    }

    private static String cut(String cell, int width) {
        return cell.length() <= width ? cell : cell.substring(0, width - 1) + "…";
    }
}
