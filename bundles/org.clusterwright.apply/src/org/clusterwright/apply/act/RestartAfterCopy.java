package org.clusterwright.apply.act;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.apply.cib.CibEdits;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.PredictedCluster;
import org.clusterwright.apply.step.Recovery;
import org.clusterwright.apply.step.Site;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.formats.setup.CopyDiskStep;
import org.clusterwright.formats.setup.CopyFilesStep;

/**
 * Starts a service on its old storage if anything fails between its stop for a copy and the loading of the design. That
 * is safe at any moment, since a copy never changes its source, and is not used if the source has changed since.
 *
 * @param node   makes the copy
 * @param users  the resources that stop
 * @param manual the commands that start the service in a procedure
 */
public record RestartAfterCopy(PredictedCluster forecast, String node, List<String> users, String manual)
		implements Recovery {
	@Override
	public Optional<String> recover(Site site) throws IOException {
		if (site.lostNodes().contains(node)) {
			cancelCopy(site);
		}
		QuickStatus now = quickStatus(site);
		if (now.cib().configuration().all().stream().filter(CibElement::isResource)
				.noneMatch(CibEdits::isStoppedByApply)) {
			return Optional.empty();
		}
		for (Action undo : forecast.beforeRestart()) {
			undo.perform(site);
		}
		new CibPush(now.node(), forecast, CibEdits::withoutStops,
				new CibPush.Expected(List.of(), Optional.empty(), List.of(), Set.of()), "").perform(site);
		return Optional.of("The service has been started again, on its old storage.");
	}

	/** A command outlives its connection, and keeps all others from running on its node. */
	private void cancelCopy(Site site) throws InterruptedIOException {
		try {
			site.query(node, cancelCommand());
		} catch (InterruptedIOException e) {
			throw e;
		} catch (IOException e) {
			site.log("The copy on " + node + " could not be ended: " + e.getMessage());
		}
	}

	/** Either script ends the copies of both. */
	private String cancelCommand() {
		return forecast.draft().design().step(node, CopyFilesStep.NAME).map(_ -> CopyFilesStep.call("cancel", "/"))
				.orElse(CopyDiskStep.call("cancel", "/"));
	}

	/** The node that copies is asked last, because it may be the one that hangs. */
	private QuickStatus quickStatus(Site site) throws IOException {
		List<String> members = new ArrayList<>(forecast.draft().members());
		members.remove(node);
		members.add(node);
		List<String> reasons = new ArrayList<>();
		for (String member : members) {
			try {
				return QuickStatus.on(site, member);
			} catch (InterruptedIOException e) {
				throw e;
			} catch (IOException e) {
				reasons.add(e.getMessage());
			}
		}
		throw new Refusal(RefusalCode.UNSEEN, String.join("; ", reasons));
	}

	@Override
	public void describe(DocumentBuilder out) {
		out.file("The next commands stop the service. If anything fails before the new configuration is loaded, these "
				+ "start it again on its old storage. Repeat this section before you go on after that.",
				manual + "\n");
	}
}
