package org.clusterwright.apply.act;

import static org.clusterwright.formats.ShellWords.quote;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.Site;
import org.clusterwright.core.document.DocumentBuilder;

/** The command of {@link Crash}. It has worked only if the node does not answer it. */
record KernelPanic(String node, String command) implements Action {
	/** The test of the host name keeps it from working on another machine than the one that the guards have seen. */
	static KernelPanic of(Draft draft, String node) {
		return new KernelPanic(node, "[ \"$(uname -n)\" = " + quote(draft.node(node).fact("uname"))
				+ " ] && echo c > /proc/sysrq-trigger");
	}

	@Override
	public Risk risk() {
		return Risk.MEMBERSHIP.and(Risk.DATA).and(Risk.CONNECTIONS);
	}

	@Override
	public List<String> nodes() {
		return List.of(node);
	}

	@Override
	public List<String> commandLines() {
		return List.of(command);
	}

	@Override
	public void perform(Site site) throws IOException {
		site.log(node + "# " + command);
		try {
			site.run(node, command);
		} catch (Refusal | InterruptedIOException e) {
			throw e;
		} catch (IOException silence) {
			site.noteLost(node, silence.getMessage());
			return;
		}
		throw new Refusal(RefusalCode.FAILED, node + " has not crashed: its kernel ignores the request");
	}

	@Override
	public void describe(DocumentBuilder out) {
		out.run(Action.on(nodes()), command);
	}
}
