package org.clusterwright.apply.act;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;

import org.clusterwright.apply.nodes.CommandFailure;
import org.clusterwright.apply.nodes.NoAnswer;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.Site;
import org.clusterwright.core.document.DocumentBuilder;

/** Stops unless the nodes accept a new login. An open connection outlasts a broken sshd or an expired account. */
record NewLogin(List<String> nodes) implements Action {
	private static final int ATTEMPTS = 3;

	@Override
	public Risk risk() {
		return Risk.NONE;
	}

	@Override
	public void perform(Site site) throws IOException {
		Shells.inParallel(nodes, node -> {
			site.log(node + ": trying a new login");
			logIn(site, node, 1);
			return node;
		});
	}

	private static void logIn(Site site, String node, int attempt) throws IOException {
		try (NodeShell shell = site.shells().openAnother(node)) {
			NodeShell.Result result = shell.run("true", Shells.QUERY, _ -> { });
			if (!result.isOk()) {
				throw new CommandFailure(node, result);
			}
		} catch (InterruptedIOException e) {
			throw e;
		} catch (IOException e) {
			// An update may just be restarting sshd. To repeat a refused login could lock the account.
			if (!(e instanceof NoAnswer) || attempt == ATTEMPTS) {
				throw new Refusal(RefusalCode.CANNOT_RETURN, node + " was not rebooted, because a new login fails: "
						+ e.getMessage() + ". At its console, check \"sshd -t\", the account and sudo");
			}
			site.pause(Duration.ofSeconds(5));
			logIn(site, node, attempt + 1);
		}
	}

	@Override
	public void describe(DocumentBuilder out) {
		out.text("Keep this session open, and check that a new login works.");
	}
}
