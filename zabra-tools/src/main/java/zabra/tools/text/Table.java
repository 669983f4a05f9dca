package zabra.tools.text;

import java.util.ArrayList;
import java.util.List;
import zabra.protocol.Printable;

/** Rows of text in aligned columns. Control characters in cells are escaped. */
public final class Table {
    private final List<List<String>> rows = new ArrayList<>();
    private final int numberColumns;

    /** The first {@code numberColumns} columns are aligned to the right. */
    public Table(int numberColumns, List<String> titles) {
        this.numberColumns = numberColumns;
        add(titles);
    }

    public void add(List<String> cells) {
        rows.add(cells.stream().map(Printable::line).toList());
    }

    public List<String> lines() {
        StringBuilder format = new StringBuilder();
        for (int column = 0; column < rows.getFirst().size() - 1; column++) {
            int at = column;
            int width = rows.stream().mapToInt(row -> row.get(at).length()).max().orElseThrow();
            format.append(column < numberColumns ? "%" : "%-").append(width).append("s  ");
        }
        return rows.stream().map(row -> String.format(format + "%s", row.toArray())).toList();
    }
}
