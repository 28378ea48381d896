package org.clusterwright.core.runbook.pacemaker;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.Ifupdown;
import org.clusterwright.model.stack.pacemaker.Netplan;
import org.clusterwright.model.stack.pacemaker.NetworkManager;

/** What the runbook says about one network system. */
interface NetworkText {
	static NetworkText of(Distribution distribution) {
		return switch (distribution.network()) {
			case NetworkManager _ -> new NetworkManagerText();
			case Ifupdown _ -> new IfupdownText();
			case Netplan _ -> new NetplanText();
		};
	}

	/** How NICs get their names. */
	String nicNames();

	/** Writes how the installed files take effect. */
	void restart(RunbookCluster site, DocumentBuilder out);
}
