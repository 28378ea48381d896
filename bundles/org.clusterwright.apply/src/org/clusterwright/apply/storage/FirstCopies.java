package org.clusterwright.apply.storage;

import java.io.IOException;
import java.util.List;
import java.util.Map;

import org.clusterwright.apply.nodes.CommandFailure;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.ShellActions;
import org.clusterwright.apply.step.Site;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.setup.StreamingScript;
import org.clusterwright.model.text.ShellQuote;

/**
 * Copies the first node's database to the standbys of the agent pgsql. It replaces only a database in which nobody has
 * created anything, and leaves copies alone that a person has made.
 *
 * @param nodes the source first
 * @param host  the name under which the standbys reach the source
 */
public record FirstCopies(StreamingScript script, List<String> nodes, String host) implements Action {
	private static final String BY_HAND = "Set up PostgreSQL's replication as in the runbook's section \"The "
			+ "PostgreSQL database\", which takes a password from you. Then apply again.";

	/** @param identifier empty without a database */
	private record Copy(boolean isUsed, boolean hasPassword, boolean isCopy, String identifier) {
		boolean isOf(String source) {
			return isCopy && identifier.equals(source);
		}
	}

	@Override
	public Risk risk() {
		return Risk.DATA;
	}

	private String source() {
		return nodes.getFirst();
	}

	private List<String> standbys() {
		return nodes.subList(1, nodes.size());
	}

	private String call(String function) {
		return "sh -ec " + ShellQuote.single(script.text(function));
	}

	@Override
	public void perform(Site site) throws IOException {
		if (!script.isPlain()) {
			byHand().perform(site);
			return;
		}
		Map<String, Copy> copies = Shells.inParallel(nodes, node -> look(site, node));
		String identifier = copies.get(source()).identifier();
		if (identifier.isEmpty()) {
			throw new Refusal(RefusalCode.STORAGE, source() + " has no database in " + script.data() + ". " + BY_HAND);
		}
		for (String node : standbys()) {
			if (copies.get(node).isUsed() && !copies.get(node).isOf(identifier)) {
				throw new Refusal(RefusalCode.STORAGE, script.data() + " on " + node + " has data, and is no copy of "
						+ "the database on " + source() + ". If you do not want it, move it aside. Otherwise, move "
						+ "it to " + source() + ". Then apply again.");
			}
		}
		try {
			copy(site, identifier, copies.values().stream().allMatch(Copy::hasPassword)
					&& standbys().stream().allMatch(node -> copies.get(node).isOf(identifier)));
		} catch (CommandFailure failure) {
			// Clients must not write to a server that the cluster does not manage.
			site.run(source(), call("stop"));
			throw failure;
		}
		site.run(source(), call("stop"));
	}

	private void copy(Site site, String identifier, boolean isCopied) throws IOException {
		if (!isCopied) {
			site.run(source(), call("primary"));
			new PafPassword(source(), standbys(), call("saved_password"), call("take_password")).perform(site);
		}
		for (String node : standbys()) {
			site.run(node, call("standby " + ShellWords.quote(host) + " " + identifier));
		}
	}

	private Copy look(Site site, String node) throws IOException {
		NodeShell.Result result = site.query(node, call("look"));
		String answer = result.output().strip();
		if (!result.isOk() || !answer.matches("(none|objects|tables) (password|-) (copy|-)( \\d+)?")) {
			throw new Refusal(RefusalCode.UNSEEN, "The database on " + node + " cannot be judged: "
					+ result.lastWords());
		}
		String[] words = answer.split(" ");
		return new Copy(!words[0].equals("none"), words[1].equals("password"), words[2].equals("copy"),
				words.length > 3 ? words[3] : "");
	}

	/** pg_basebackup leaves a backup_label, which the server renames when it starts. */
	private Action byHand() {
		return new ShellActions.Require(standbys(), "[ -s ~postgres/.pgpass ] && ls " + ShellWords.quote(script.data())
				+ "/backup_label* >/dev/null", BY_HAND);
	}

	@Override
	public void describe(DocumentBuilder out) {
		byHand().describe(out);
	}
}
