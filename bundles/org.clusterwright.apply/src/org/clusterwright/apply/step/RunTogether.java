package org.clusterwright.apply.step;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.core.document.DocumentBuilder;

/** Runs each node's own commands, all at the same time: DRBD's first start waits for the peers. */
public record RunTogether(Risk risk, Map<String, String> commands, Effect effect) implements Action {
	@Override
	public List<String> nodes() {
		return List.copyOf(commands.keySet());
	}

	@Override
	public void perform(Site site) throws IOException {
		Shells.inParallel(commands.keySet(), node -> {
			new ShellActions.Run(risk, List.of(node), commands.get(node)).perform(site);
			return node;
		});
	}

	/** In a subshell, so that a failed check stops the commands without ending the reader's login. */
	@Override
	public void describe(DocumentBuilder out) {
		Map<String, List<String>> nodes = new LinkedHashMap<>();
		commands.forEach((node, lines) -> nodes
				.computeIfAbsent(ShellLines.askingForDisks(lines), _ -> new ArrayList<>()).add(node));
		if (nodes.size() > 1) {
			out.text("Start these at about the same time.");
		}
		nodes.forEach((lines, where) -> out.run(Action.on(where),
				lines.contains("\n") || lines.contains("exit 1") ? "(\nset -e\n" + lines + "\n)" : lines));
	}
}
