package barnabas.cli.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class TableTest {
    @Test
    void columnsAreAsWideAsTheirWidestCell() {
        var table = new Table("NAME", "N");
        table.row("orders", 12);
        table.row("a", 3);
        assertThat(table).hasToString("NAME    N\norders  12\na       3\n");
    }

    @Test
    void controlCharactersInATableAreReplaced() {
        var table = new Table("GROUP");
        table.row("a\u001b[2Jb\nc\u009bd\u202ee");
        assertThat(table).hasToString("GROUP\na?[2Jb?c?d?e\n");
    }

    @Test
    void aRowWithAMissingCellIsRejected() {
        assertThatThrownBy(() -> new Table("A", "B").row(1)).isInstanceOf(IllegalArgumentException.class);
    }
}
