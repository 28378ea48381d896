package org.clusterwright.model.stack.pacemaker;

import java.util.List;
import java.util.Optional;

import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Settings;

/** The {@code alerts} section: Pacemaker's own mail agent, which hands each event to the node's sendmail. */
public record MailAlerts(Section section) {
	/** Where the runbook installs the agent. The sample itself is not executable everywhere. */
	private static final String AGENT = "/var/lib/pacemaker/alert_smtp.sh";

	/** Absent unless someone gets mail. */
	public static Optional<MailAlerts> of(EffectiveCluster cluster) {
		return cluster.daemons().section("alerts").map(MailAlerts::new).filter(a -> !a.recipients().isEmpty());
	}

	public List<Effective<String>> recipients() {
		return Settings.list(section, "mail");
	}

	public Optional<Effective<String>> sender() {
		return Settings.text(section, "sender");
	}

	public Optional<Effective<String>> relay() {
		return Settings.text(section, "relay");
	}

	void write(CibDraft cib, ConfigElement configuration) {
		Origin origin = Origin.derived(section, "Pacemaker's mail agent");
		ConfigElement alert = configuration.add("alerts", origin).add("alert", origin).set("id", cib.id("mail-alert")).set("path", AGENT);
		sender().ifPresent(from -> cib.pairs(alert.add("instance_attributes", origin).set("id", cib.id(alert.id() + "-instance_attributes")),
				new NameValues(origin).put("email_sender", from)));
		recipients().forEach(to -> alert.add("recipient", to.origin()).set("id", cib.id(alert.id() + "-recipient")).set("value", to));
	}
}
