package org.clusterwright.dsl.ide;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.catalog.Unimported;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.guesses.ImportGuess;
import org.clusterwright.model.stack.Stacks;

/** Makes each problem that rests on a guessed or unread fact say so. */
final class UncertainFindings {
	/** The named argument that {@link Finding#message} appends. */
	private static final String CAVEAT = "caveat";
	/** A code that depends on a version only in some cases has an argument of this name in those. */
	private static final String VERSION_OF = "version-of";

	private static final Set<Code> OF_DISTRIBUTION = Set.of(Code.AGENT_NOT_PACKAGED, Code.AGENT_IN_ADD_ON,
			Code.SERVER_NOT_PACKAGED, Code.FOREIGN_PATH, Code.NO_EQUIVALENT, Code.NO_LOCK_MANAGER,
			Code.POSTGRESQL_VERSION, Code.FENCE_PEER_UNWRAPPED, Code.DRBD_VERSION, Code.TWO_LINKS_WITH_DLM,
			Code.PARAMETER_UNCHECKED, Code.PORTBLOCK_BROKEN, Code.UNIT_RUNS_NOTHING);
	private static final Set<Code> OF_VOTES = Set.of(Code.FENCE_RACE, Code.STONITH_RACE, Code.FENCE_BY_CHANCE,
			Code.SBD_EVEN_SPLIT, Code.VOTES_OF_ONE_NODE, Code.TWO_NODE_LOST);
	private static final Set<Code> OF_ORDER = Set.of(Code.GROUP_ORDER, Code.STORAGE_UNTIED, Code.ORDER_MISSING,
			Code.ORDER_CYCLE, Code.PROGRAM_BEFORE_MOUNT);
	private static final Set<Code> OF_TOTEM = Set.of(Code.SWITCH_BOOT_OUTLASTS_TOKEN, Code.RINGS_ON_ONE_LINK);
	/** Errors that the real corosync.conf may not have, and that never stopped the import of a text. */
	private static final Set<Code> OF_COROSYNC_CONF = Set.of(Code.COROSYNC_REFUSES, Code.QDEVICE_HOST,
			Code.SBD_TIMEOUT);
	/** Dangers of the firewall, the user's files and the design's own words. No unread command could cure them. */
	private static final Set<Code> BESIDE_THE_CIB = Set.of(Code.SECRET_READABLE, Code.SECRET_UNREADABLE,
			Code.CLIENTS_MISSING, Code.CLIENTS_NOT_LIMITED, Code.SSH_CLOSED, Code.OVERRIDE_CONTRADICTS,
			Code.FENCE_LEVEL_IGNORED);

	private final Set<ImportGuess> guesses;
	private final EffectiveCluster cluster;

	private UncertainFindings(Set<ImportGuess> guesses, EffectiveCluster cluster) {
		this.guesses = guesses;
		this.cluster = cluster;
	}

	/** @param isStackChosen whether the user has overridden the design's stack */
	static List<Finding> mark(ParsedDesign parsed, List<Finding> findings, boolean isStackChosen) {
		if (parsed.root().isEmpty()) {
			return findings;
		}
		Cluster design = parsed.root().get();
		Set<ImportGuess> guesses = ImportGuess.in(design);
		if (guesses.isEmpty() && Settings.find(design, Unimported.KEY).isEmpty() || !parsed.isWhole()) {
			return findings;
		}
		EffectiveCluster cluster = Stacks.effective(design);
		if (isStackChosen) {
			guesses.remove(ImportGuess.STACK);
		}
		if (cluster.stack().name().hasSystem()) {
			guesses.removeAll(Set.of(ImportGuess.PACEMAKER_VERSION, ImportGuess.COROSYNC_VERSION));
		}
		return findings.stream().map(new UncertainFindings(guesses, cluster)::marked).toList();
	}

	private Finding marked(Finding finding) {
		if (finding.isError() && OF_COROSYNC_CONF.contains(finding.code())
				&& guesses.contains(ImportGuess.COROSYNC_CONF) && !cluster.manages(ManagedPart.COROSYNC)) {
			return with(finding, Severity.WARNING, ImportGuess.COROSYNC_CONF.clause());
		}
		for (ImportGuess guess : guesses) {
			if (restsOn(finding, guess)) {
				return uncertain(finding, guess.clause());
			}
		}
		return unread(finding).map(caveat -> uncertain(finding, caveat)).orElse(finding);
	}

	/** A danger that rests on a guess is only a warning. */
	private static Finding uncertain(Finding finding, String caveat) {
		return with(finding, finding.isDanger() ? Severity.WARNING : finding.severity(), caveat);
	}

	private static boolean restsOn(Finding finding, ImportGuess guess) {
		Code code = finding.code();
		return switch (guess) {
			case STACK -> OF_DISTRIBUTION.contains(code) || restsOn(finding, ImportGuess.PACEMAKER_VERSION)
					|| restsOn(finding, ImportGuess.COROSYNC_VERSION);
			case PACEMAKER_VERSION -> code == Code.CONFIG_DROPPED || finding.values(VERSION_OF).contains("pacemaker");
			case COROSYNC_VERSION -> code == Code.COROSYNC_REFUSES || finding.values(VERSION_OF).contains("corosync");
			case NODES -> OF_VOTES.contains(code) || code == Code.NOT_FENCED;
			case SET_ORDER, GROUP_MEMBERS -> OF_ORDER.contains(code);
			case PROVIDERS -> code == Code.AGENT_MISUSED || code == Code.AGENT_NOT_PACKAGED;
			case META_ATTRIBUTES -> code == Code.NOTIFY_MISSING || code == Code.NOT_PROMOTABLE
					|| code == Code.INTERLEAVE_MISSING;
			case COROSYNC_CONF, NODE_NAMES, PUSHED, CONDITIONS, ADDRESSES, DISKS, VOLUME_LIST -> false;
		};
	}

	private Optional<String> unread(Finding finding) {
		Code code = finding.code();
		if (OF_VOTES.contains(code) && cluster.lacks(Unimported.COROSYNC_CONF)) {
			return Optional.of("the votes are assumed, because corosync.conf was not imported");
		} else if (OF_TOTEM.contains(code)
				&& (cluster.lacks(Unimported.COROSYNC_CONF) || cluster.lacks(Unimported.TOTEM))) {
			return Optional.of("links and timeouts are assumed, because corosync.conf was not imported");
		} else if (cluster.lacks(Unimported.NODE_ATTRIBUTES) && (code == Code.ATTRIBUTE_NEVER_SET
				|| code == Code.RESOURCE_NOWHERE && hasRules())) {
			return Optional.of("the nodes' attributes were not imported");
		} else if (code == Code.MONITOR_MISSING && cluster.lacks(Unimported.OPERATIONS)) {
			return Optional.of("the operations that pcs adds were not imported");
		} else if (code == Code.SBD_TIMEOUT && cluster.lacks(Unimported.SBD)) {
			return Optional.of("SBD's timeout is assumed, because it was not imported");
		} else if ((code == Code.NOT_FENCED || finding.isDanger() && !BESIDE_THE_CIB.contains(code))
				&& cluster.lacks(Unimported.LINES)) {
			return Optional.of("some lines were not imported");
		}
		return Optional.empty();
	}

	private boolean hasRules() {
		return Stacks.resources(cluster).stream().flatMap(graph -> graph.cib().section("constraints").stream())
				.anyMatch(constraint -> constraint.child("rule").isPresent());
	}

	private static Finding with(Finding finding, Severity severity, String caveat) {
		Map<String, String> named = new HashMap<>(finding.named());
		named.put(CAVEAT, caveat);
		return new Finding(finding.code(), severity, finding.place(), finding.args(), named);
	}
}
