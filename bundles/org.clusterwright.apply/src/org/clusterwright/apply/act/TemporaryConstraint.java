package org.clusterwright.apply.act;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.Site;
import org.clusterwright.model.text.DataLines;

/**
 * Runs commands that begin with a move or ban, and deletes its constraint however they end.
 *
 * @param others can delete it if the node is lost
 */
public record TemporaryConstraint(String node, List<String> commands, String id, List<String> others)
		implements WaitingAction {
	/** A little longer than the wait for the cluster. */
	public static final Duration LIFETIME = Duration.ofMinutes(35);

	@Override
	public Risk risk() {
		return Risk.SERVICES;
	}

	@Override
	public void perform(Site site, Collection<String> watched) throws IOException {
		String delete = commandLines().getLast();
		commandLines().forEach(line -> site.log(node + "# " + line));
		try {
			site.run(node, Settling.watching(watched) + script(commands));
		} catch (Refusal failed) {
			throw failed;
		} catch (IOException cut) {
			Thread.interrupted();
			site.log("Deleting the constraint " + id);
			// Only a user who cancels wants the service left wherever it is.
			site.shells().onAny(Stream.concat(others.stream(), Stream.of(node)).toList(),
					cut instanceof InterruptedIOException ? delete
							: Settling.prepared(Settling.watching(watched) + script(List.of(CibPush.SETTLE))),
					LIFETIME, site::log);
			throw cut;
		}
	}

	private String script(List<String> work) {
		return "work() {\n" + String.join(" &&\n", work) + "\n}\nfinish() {\n" + commandLines().getLast() + "\n}\n"
				+ DataLines.text(TemporaryConstraint.class, "finish.sh");
	}

	@Override
	public List<String> nodes() {
		return List.of(node);
	}

	@Override
	public List<String> commandLines() {
		return Stream.concat(commands.stream(), Stream.of(CibCommand.deleteConstraint(id).line)).toList();
	}
}
