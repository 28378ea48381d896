package org.clusterwright.ui.editor.forms.pages;

import static org.clusterwright.core.editing.properties.SettingProperty.in;
import static org.clusterwright.core.editing.properties.SettingProperty.of;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.clusterwright.core.editing.edits.ClusterEdits;
import org.clusterwright.core.editing.properties.ClusterOptionProperty;
import org.clusterwright.core.editing.properties.Derivation;
import org.clusterwright.core.editing.properties.FeatureProperty;
import org.clusterwright.core.editing.properties.FormArea;
import org.clusterwright.core.editing.properties.ParameterRow;
import org.clusterwright.core.editing.properties.Property;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Heuristic;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;
import org.clusterwright.ui.editor.forms.DesignFormPage;
import org.clusterwright.ui.editor.forms.ElementActions;
import org.clusterwright.ui.editor.forms.ElementColumn;
import org.clusterwright.ui.editor.forms.ElementTree;
import org.clusterwright.ui.editor.forms.FormHost;
import org.clusterwright.ui.editor.forms.FormMessages;
import org.clusterwright.ui.editor.forms.FormSection;
import org.clusterwright.ui.editor.forms.FormState;
import org.clusterwright.ui.editor.forms.OptionTable;
import org.clusterwright.ui.migrate.MigrateHandler;
import org.eclipse.swt.widgets.Composite;

/** The cluster as a whole: its picture, what it survives and the next step; then its name, quorum and timings. */
public final class OverviewPage extends DesignFormPage {
	/** The parameters in sections that have a field. */
	private static final Set<String> FIELDS = Set.of("cman.two-node", "cman.expected-votes", "cman.cluster-id", "cman.multicast", "cman.transport", "cman.port", "cman.keyfile", "totem.token",
			"totem.consensus", "totem.join", "totem.token-retransmits-before-loss-const", "totem.rrp", "totem.secauth", "fencing.post-join-delay", "fencing.post-fail-delay",
			"fencing.override-time", "fencing.clean-start", "fencing.skip-undefined", "quorumd.label", "quorumd.device", "quorumd.votes", "quorumd.interval", "quorumd.tko", "quorumd.min-score",
			"quorumd.master-wins",
			"totem.transport", "totem.port", "totem.crypto-cipher", "totem.crypto-hash", "votequorum.wait-for-all", "votequorum.auto-tie-breaker", "qdevice.host", "qdevice.algorithm",
			"pacemaker.no-quorum-policy", "pacemaker.stonith-action", "pacemaker.stonith-timeout", "pacemaker.priority-fencing-delay", "resource-defaults.resource-stickiness",
			"alerts.mail", "alerts.sender", "alerts.relay");

	private ClusterSummary summary;

	public OverviewPage(FormHost editor) {
		super(editor, FormArea.OVERVIEW, OverviewMessages.overview_title);
	}

	@Override
	protected void fill(Composite body) {
		summary = new ClusterSummary(this, column(body, 0));
		Composite left = column(body, 1);
		cluster(section(left, OverviewMessages.overview_cluster));
		quorum(section(left, OverviewMessages.overview_quorum));
		identity(section(left, OverviewMessages.overview_identity));
		Composite right = column(body, 1);
		fencing(section(right, OverviewMessages.overview_fencing));
		quorumDisk(section(left, OverviewMessages.overview_quorumDisk));
		pacemaker(section(right, OverviewMessages.overview_pacemaker));
		alerts(section(right, OverviewMessages.overview_alerts));
		totem(section(right, OverviewMessages.overview_totem));
		quorumDevice(section(left, OverviewMessages.overview_qdevice));
		heuristics(section(left, OverviewMessages.overview_heuristics));
		new OptionTable(section(right, OverviewMessages.overview_parameters), "parameters", 8, false, o -> ParameterRow.cluster(o, FIELDS));
	}

	private void cluster(FormSection section) {
		section.text("name", FormMessages.forms_name, FeatureProperty.name());
		section.text("version", OverviewMessages.overview_version, version());
		section.button("raise", OverviewMessages.overview_raise, () -> edit(ClusterEdits::raiseVersion, this::told));
		section.text("domain", OverviewMessages.overview_domain, of("domain"));
		section.text("ntp", OverviewMessages.overview_ntp, of("ntp"));
		section.text("timezone", OverviewMessages.overview_timezone, of("timezone"));
		section.choice("stack", OverviewMessages.overview_stack, of("stack"));
		section.button("migrate", OverviewMessages.overview_migrate, () -> MigrateHandler.open(getSite().getShell(), getEditor()));
		section.fact("counts", OverviewMessages.overview_counts, (c, o) -> Optional.of(ClusterEdits.counts(c)));
	}

	private static Property version() {
		return FeatureProperty.of(DesignPackage.Literals.CLUSTER__VERSION).derivedBy((c, o) -> Optional.of(c.version()));
	}

	private void quorum(FormSection section) {
		section.choice("quorum", OverviewMessages.overview_quorumKind, of("quorum").about(Code.TWO_NODE_LOST)
				.derivedBy((c, o) -> Optional.of(c.quorum().twoNode()).filter(Effective::value).map(on -> on.map(yes -> "two-node"))));
		section.choice("two-node", OverviewMessages.overview_twoNode, in("cman", "two-node").derivedBy((c, o) -> Optional.of(c.quorum().twoNode())));
		section.text("expected-votes", OverviewMessages.overview_expectedVotes, in("cman", "expected-votes").derivedBy((c, o) -> c.quorum().expectedVotes()));
		section.choice("wait-for-all", OverviewMessages.overview_waitForAll, in("votequorum", "wait-for-all")
				.derivedBy((c, o) -> c.daemons().value("votequorum", "wait-for-all").or(() -> Optional.of(c.quorum().twoNode().map(Derivation::text)))));
		section.choice("auto-tie-breaker", OverviewMessages.overview_autoTieBreaker, in("votequorum", "auto-tie-breaker"));
		section.fact("votes", OverviewMessages.overview_votes, (c, o) -> Optional.of(ClusterEdits.votes(c)));
	}

	private void identity(FormSection section) {
		section.text("cluster-id", OverviewMessages.overview_clusterId, in("cman", "cluster-id").derivedBy((c, o) -> Optional.of(c.quorum().clusterId())));
		section.text("multicast", OverviewMessages.overview_multicast, in("cman", "multicast").derivedBy((c, o) -> c.quorum().multicast()));
		section.choice("transport", OverviewMessages.overview_transport, in("cman", "transport"));
		section.text("port", OverviewMessages.overview_port, in("cman", "port"));
		section.text("keyfile", OverviewMessages.overview_keyfile, in("cman", "keyfile"));
		section.choice("totem-transport", OverviewMessages.overview_transport, in("totem", "transport"));
		section.text("totem-port", OverviewMessages.overview_port, in("totem", "port")
				.derivedBy((cluster, _) -> Optional.of(cluster.quorum().port())));
		section.choice("crypto-cipher", OverviewMessages.overview_cipher, in("totem", "crypto-cipher"));
		section.choice("crypto-hash", OverviewMessages.overview_hash, in("totem", "crypto-hash"));
	}

	private void pacemaker(FormSection section) {
		section.choice("no-quorum-policy", OverviewMessages.overview_noQuorumPolicy,
				new ClusterOptionProperty("property", "no-quorum-policy"));
		section.choice("stonith-action", OverviewMessages.overview_stonithAction,
				new ClusterOptionProperty("property", "stonith-action"));
		section.text("stonith-timeout", OverviewMessages.overview_stonithTimeout,
				new ClusterOptionProperty("property", "stonith-timeout"));
		section.text("priority-fencing-delay", OverviewMessages.overview_priorityDelay,
				new ClusterOptionProperty("property", "priority-fencing-delay"));
		section.text("resource-stickiness", OverviewMessages.overview_stickiness,
				new ClusterOptionProperty("rsc_defaults", "resource-stickiness"));
	}

	private void alerts(FormSection section) {
		section.text("alerts-mail", OverviewMessages.overview_alertMail, in("alerts", "mail"));
		section.text("alerts-sender", OverviewMessages.overview_alertSender, in("alerts", "sender"));
		section.text("alerts-relay", OverviewMessages.overview_alertRelay, in("alerts", "relay"));
	}

	private void quorumDevice(FormSection section) {
		section.text("qdevice-host", OverviewMessages.overview_qnetdHost, in("qdevice", "host"));
		section.choice("qdevice-algorithm", OverviewMessages.overview_algorithm, in("qdevice", "algorithm"));
	}

	private void quorumDisk(FormSection section) {
		section.text("quorumd-label", OverviewMessages.overview_quorumdLabel, in("quorumd", "label"));
		section.text("quorumd-device", OverviewMessages.overview_quorumdDevice, in("quorumd", "device"));
		section.text("quorumd-votes", OverviewMessages.overview_quorumdVotes, in("quorumd", "votes").derivedBy((c, o) -> c.quorum().diskVotes()));
		section.text("quorumd-interval", OverviewMessages.overview_quorumdInterval, in("quorumd", "interval"));
		section.text("quorumd-tko", OverviewMessages.overview_quorumdTko, in("quorumd", "tko"));
		section.text("quorumd-min-score", OverviewMessages.overview_quorumdMinScore, in("quorumd", "min-score"));
		section.choice("quorumd-master-wins", OverviewMessages.overview_quorumdMasterWins, in("quorumd", "master-wins"));
	}

	/** The tests that the quorum disk or device runs. */
	private void heuristics(FormSection section) {
		ElementTree heuristics = ElementTree.table(section, "heuristics", 3, s -> s.effective().quorum().disk().map(d -> Statements.all(d, Heuristic.class)).orElse(List.of()));
		ElementColumn program = ElementColumn.of(OverviewMessages.overview_columnProgram, 26, FeatureProperty.required(DesignPackage.Literals.HEURISTIC__PROGRAM));
		List<ElementColumn> scored = List.of(program, ElementColumn.of(OverviewMessages.overview_columnScore, 6, of("score")),
				ElementColumn.of(OverviewMessages.overview_columnInterval, 8, of("interval")), ElementColumn.of(OverviewMessages.overview_columnTko, 5, of("tko")));
		heuristics.columnsFrom(s -> s.effective().catalog().spec("heuristic", "score").isPresent() ? scored : List.of(program));
		heuristics.whenEmpty(OverviewMessages.overview_noHeuristics);
		new ElementActions(heuristics).add("add", FormMessages.forms_add, ClusterEdits::addHeuristic).removable().movable();
	}

	private void totem(FormSection section) {
		section.text("token", OverviewMessages.overview_token, in("totem", "token").about(Code.TOKEN_DEFAULT, Code.TOKEN_SHORT));
		section.text("consensus", OverviewMessages.overview_consensus, in("totem", "consensus"));
		section.text("join", OverviewMessages.overview_join, in("totem", "join"));
		section.text("retransmits", OverviewMessages.overview_retransmits, in("totem", "token-retransmits-before-loss-const"));
		section.choice("rrp", OverviewMessages.overview_rrp, in("totem", "rrp"));
		section.choice("secauth", OverviewMessages.overview_secauth, in("totem", "secauth"));
	}

	private void fencing(FormSection section) {
		section.text("post-join-delay", OverviewMessages.overview_postJoinDelay, in("fencing", "post-join-delay").about(Code.POST_JOIN_DELAY, Code.POST_JOIN_DELAY_SHORT));
		section.text("post-fail-delay", OverviewMessages.overview_postFailDelay, in("fencing", "post-fail-delay"));
		section.text("override-time", OverviewMessages.overview_overrideTime, in("fencing", "override-time"));
		section.choice("clean-start", OverviewMessages.overview_cleanStart, in("fencing", "clean-start"));
		section.choice("skip-undefined", OverviewMessages.overview_skipUndefined, in("fencing", "skip-undefined"));
	}

	@Override
	protected void refreshed(FormState state) {
		summary.show(state.snapshot());
	}
}
