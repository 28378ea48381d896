package org.clusterwright.remote.ui.cluster;

import java.util.Map;
import java.util.function.Supplier;
import org.clusterwright.core.imports.AddressLogin;
import org.clusterwright.remote.SharedAnswers;
import org.clusterwright.remote.SshConfig;
import org.clusterwright.status.live.LoginChoices;
import org.clusterwright.status.live.Place;
import org.eclipse.core.resources.IFile;
import org.eclipse.swt.widgets.Shell;

/** Logs in to a cluster that has no design yet, and hands the ways to its nodes on to the design that is made of it. */
public final class AddressLogins {
	private AddressLogins() {
	}

	/**
	 * @param legacy whether to allow the algorithms of EL6's sshd
	 * @param parent for questions about host keys and passwords; called on the UI thread
	 */
	public static AddressLogin at(String address, boolean legacy, Supplier<Shell> parent) {
		SharedAnswers answers = new SharedAnswers(new UserQuestions(Place.SITE, parent));
		return new AddressLogin(address, SshConfig.ofUser(), host -> legacy ? host.withEl6() : host, answers::forLink);
	}

	/** The Host Settings of a new design, by its nodes' names. */
	public static void keep(IFile design, Map<String, LoginChoices> choices) {
		ClusterSettings settings = ClusterSettings.of(design);
		for (Map.Entry<String, LoginChoices> node : choices.entrySet()) {
			settings = settings.with(node.getKey(), node.getValue(), true);
		}
		LiveClusters.choose(design, settings);
	}
}
