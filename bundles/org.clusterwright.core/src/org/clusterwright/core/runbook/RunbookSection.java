package org.clusterwright.core.runbook;

import java.util.ArrayList;
import java.util.List;
import org.clusterwright.core.document.Block;
import org.clusterwright.core.document.Document;

/**
 * The part of a runbook below one heading, to work through on the running cluster.
 *
 * @param title the chapter's own title for the text before its first section
 * @param steps one for each {@link Block.Commands} among the blocks, in the same order
 */
public record RunbookSection(String chapter, String title, List<Block> blocks, List<RunbookStep> steps) {

	/** All sections that have any text. */
	public static List<RunbookSection> of(Document runbook, List<String> nodes) {
		List<RunbookSection> sections = new ArrayList<>();
		String chapter = "";
		for (int i = 0; i < runbook.blocks().size(); i++) {
			if (runbook.blocks().get(i) instanceof Block.Heading heading) {
				chapter = heading.level() == 1 ? heading.title() : chapter;
				List<Block> blocks = runbook.blocks().stream().skip(i + 1).takeWhile(b -> !(b instanceof Block.Heading))
						.flatMap(CommandTables::unfold).toList();
				if (!blocks.isEmpty()) {
					sections.add(new RunbookSection(chapter, heading.title(), blocks, steps(blocks, nodes)));
				}
			}
		}
		return List.copyOf(sections);
	}

	private static List<RunbookStep> steps(List<Block> blocks, List<String> nodes) {
		List<RunbookStep> steps = new ArrayList<>();
		for (Block block : blocks) {
			if (block instanceof Block.Commands commands) {
				steps.add(RunbookStep.of(commands, nodes, steps.reversed().stream().findFirst()));
			}
		}
		return List.copyOf(steps);
	}
}
