package turtlelab.classroom.room.message;

import io.nayuki.qrcodegen.QrCode;
import java.util.ArrayList;
import java.util.List;

/**
 * The QR code of a link, with its quiet zone.
 *
 * @param rows a {@code 1} for each dark module
 */
public record LinkQrCode(List<String> rows) {
    private static final int QUIET_ZONE = 4;

    public static LinkQrCode of(String text) {
        var code = QrCode.encodeText(text, QrCode.Ecc.LOW);
        var rows = new ArrayList<String>();
        for (int y = -QUIET_ZONE; y < code.size + QUIET_ZONE; y++) {
            var row = new StringBuilder();
            for (int x = -QUIET_ZONE; x < code.size + QUIET_ZONE; x++) {
                row.append(code.getModule(x, y) ? '1' : '0');
            }
            rows.add(row.toString());
        }
        return new LinkQrCode(rows);
    }

    /** Two rows to a line, for light text on a dark ground. */
    public List<String> toLines() {
        var lines = new ArrayList<String>();
        for (int y = 0; y + 1 < rows.size(); y += 2) {
            var line = new StringBuilder();
            for (int x = 0; x < rows.size(); x++) {
                line.append("█▀▄ "
                        .charAt(2 * (rows.get(y).charAt(x) - '0')
                                + (rows.get(y + 1).charAt(x) - '0')));
            }
            lines.add(line.toString());
        }
        return lines;
    }
}
