package org.clusterwright.apply.act;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.ShellActions;
import org.clusterwright.apply.step.Site;

/** Runs commands, if there are any, and waits for what Pacemaker does about them. */
record SettleWait(String node, List<String> commands) implements WaitingAction {
	SettleWait(String node) {
		this(node, List.of());
	}

	@Override
	public void perform(Site site, Collection<String> watched) throws IOException {
		new ShellActions.Run(risk(), nodes(), String.join("\n", commandLines()))
				.perform(site, Settling.watching(watched));
	}

	@Override
	public Risk risk() {
		return commands.isEmpty() ? Risk.NONE : Risk.SERVICES;
	}

	@Override
	public List<String> nodes() {
		return List.of(node);
	}

	@Override
	public List<String> commandLines() {
		return Stream.concat(commands.stream(), Stream.of(CibPush.SETTLE)).toList();
	}
}
