package org.clusterwright.core.runbook;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterwright.core.document.Block;
import org.clusterwright.core.document.RichText;

/** Turns a table that has a column of commands into one step per row, so that those commands can be sent like any others. */
final class CommandTables {
	private CommandTables() {
	}

	static Stream<Block> unfold(Block block) {
		if (block instanceof Block.Table table) {
			OptionalInt column = IntStream.range(0, table.head().size()).filter(c -> table.rows().stream().allMatch(r -> isCommand(r.get(c)))).findFirst();
			if (column.isPresent()) {
				return table.rows().stream().flatMap(row -> unfold(table.head(), row, column.getAsInt()));
			}
		}
		return Stream.of(block);
	}

	private static boolean isCommand(RichText cell) {
		return cell.runs().size() == 1 && cell.runs().get(0).style() == RichText.Style.CODE
				&& (RunbookStep.isHarmless(cell.text()) || cell.text().matches("(fence_\\w+|pcs stonith|stonith_admin) .+"));
	}

	/** The cells before the command become its caption, and those after it follow as a row. */
	private static Stream<Block> unfold(List<RichText> head, List<RichText> row, int column) {
		List<RichText.Run> caption = new ArrayList<>();
		for (int i = 0; i < column; i++) {
			caption.add(new RichText.Run(RichText.Style.PLAIN, head.get(i).text() + " "));
			caption.addAll(row.get(i).runs());
			caption.add(new RichText.Run(RichText.Style.PLAIN, i + 1 < column ? ". " : ". " + head.get(column).text() + ":"));
		}
		Block command = new Block.Commands(new RichText(caption), row.get(column).text());
		List<RichText> rest = row.subList(column + 1, row.size());
		return rest.isEmpty() ? Stream.of(command) : Stream.of(command, new Block.Table(head.subList(column + 1, head.size()), List.of(rest)));
	}
}
