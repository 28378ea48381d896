package org.clusterwright.model.stack.pacemaker;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

import org.clusterwright.model.catalog.Catalog;
import org.clusterwright.model.catalog.RetiredWords;
import org.clusterwright.model.config.ConfigFile;
import org.clusterwright.model.constraints.Scores;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.ConstraintStatement;
import org.clusterwright.model.design.VmService;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveDomain;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.values.Counts;

/**
 * Where a service or guest runs, and what happens when it fails.
 *
 * @param racesStorage whether it lies on storage that other services start. rgmanager could not wait for those, so such designs say {@code autostart no}.
 */
record Policy(CibDraft cib, EffectiveService service, boolean racesStorage) {
	private static final long BEST = 100;
	/** Above every score of a failover domain. */
	private static final String STAYS = "1000";

	NameValues meta() {
		Block at = service.design();
		NameValues meta = new NameValues(service.name().origin());
		stickiness().ifPresent(s -> meta.put("resource-stickiness", s));
		Settings.text(at, "priority").ifPresent(p -> {
			meta.put("priority", p);
			if (cib.cluster.daemons().millis("pacemaker", "priority-fencing-delay") == 0) {
				cib.report(Code.NEAREST_EQUIVALENT, p.origin(), "If not everything can run, the highest priority wins; for a start order, use 'depend'");
			}
		});
		recovery(meta);
		Settings.flag(at, "autostart").filter(a -> !a.value()).ifPresent(off -> {
			if (racesStorage) {
				cib.report(Code.AUTOSTART_IGNORED, off.origin(), service.name().value());
			} else {
				meta.put("target-role", off.map(a -> "Stopped"));
				cib.report(Code.NEAREST_EQUIVALENT, off.origin(), "This becomes target-role=Stopped: every load of cib.xml stops '" + service.name().value() + "' until you enable it");
			}
		});
		Parameter.options(at).stream().filter(o -> isMetaAttribute(RetiredWords.keyOf(o.key()))).forEach(o -> meta.put(o.key(), o));
		return meta;
	}

	/** A branch is started and stopped through its service. */
	NameValues branchMeta() {
		NameValues meta = meta();
		meta.pairs().remove("target-role");
		return meta;
	}

	/** An option may also be the native spelling of a parameter. */
	private boolean isMetaAttribute(String key) {
		Catalog catalog = cib.cluster.catalog();
		return (ServiceLayout.isLayoutKey(key) || catalog.spec(service.design(), key).isEmpty()) && catalog.retired(Catalog.blockName(service.design()), key).isEmpty();
	}

	/**
	 * Whether a member may get a failure-timeout that nobody has asked for. A service that fails back would be
	 * interrupted each time to try a node on which it cannot start, and one that is to stay down would start again.
	 */
	boolean mayForgetFailures() {
		return staysWhereItIs() && onFailure().isEmpty()
				&& service.parameter("restart-expire-time").isEmpty()
				&& Parameter.options(service.design()).stream().noneMatch(o -> o.key().equals("failure-timeout"))
				&& cib.cluster.daemons().written("resource-defaults").stream()
						.noneMatch(p -> p.key().equals("failure-timeout"));
	}

	private boolean staysWhereItIs() {
		Cluster design = cib.cluster.design();
		int stickiness = stickiness().or(() -> cib.cluster.daemons().value("resource-defaults", "resource-stickiness"))
				.map(score -> Scores.parse(score.value())).orElse(0);
		// The user's own constraints may give a node any score.
		boolean hasOwnScores = ConfigFile.CIB.block(design).isPresent()
				|| Statements.all(design, ConstraintStatement.class).stream()
						.anyMatch(constraint -> "location".equals(constraint.getKind()));
		return service.nodes().size() < 2 || !hasOwnScores && stickiness > (domain().isPresent()
				|| Settings.find(service.design(), "avoid").isPresent() ? BEST : 0);
	}

	Map<String, String> onFailure() {
		return recovery("disable").isPresent() ? Map.of("on-fail", "stop") : Map.of();
	}

	void locate(String id, List<String> branches) {
		domain().ifPresentOrElse(d -> locate(id, d),
				() -> guestPreference().ifPresent(p -> cib.locate(id, p.value(), String.valueOf(BEST), Origin.derived(service.design(), "the guest's preferred node", p.origin()))));
		List<EffectiveNode> reached = cib.cluster.storageStart().reachedFrom(service);
		List<EffectiveNode> allowed = service.nodes().stream().filter(reached::contains).toList();
		Origin origin = Origin.derived(service.design(), "outside its restricted failover domain, or without its disks");
		if (service.isVm()) {
			// Probed everywhere, so that a copy started by hand is found.
			cib.cluster.nodes().stream().filter(n -> !allowed.contains(n)).forEach(n -> cib.locate(id, n, "-INFINITY", origin));
		} else {
			cib.confine(id, allowed, origin);
			branches.forEach(b -> cib.confine(b, allowed, origin));
		}
	}

	private void locate(String id, EffectiveDomain domain) {
		Function<EffectiveDomain.Member, Long> priority = m -> m.priority().filter(p -> domain.ordered().value()).map(Effective::value).orElse(1L);
		for (EffectiveDomain.Member member : domain.members().stream().sorted(Comparator.comparing(priority)).toList()) {
			// Pacemaker would take that node, and push the rival off it.
			boolean last = cib.cluster.services().isRivalsHome(service, member.node());
			cib.locate(id, member.node(), last ? "1" : String.valueOf(BEST + 1 - priority.apply(member)),
					Origin.derived(member.design(), last ? "the last choice, because of 'avoid-mode hard'" : "101 minus the priority in the failover domain",
							Origin.derived(member.design(), "its priority")));
		}
	}

	private Optional<EffectiveDomain> domain() {
		return service.domain().flatMap(name -> cib.cluster.services().domains().stream().filter(d -> d.name().value().equals(name.value())).findFirst());
	}

	private Optional<Effective<EffectiveNode>> guestPreference() {
		return service.design() instanceof VmService vm ? cib.cluster.guests().of(vm.getGuest()).flatMap(EffectiveGuest::preferred) : Optional.empty();
	}

	/** Without any stickiness Pacemaker moves running resources to balance the nodes. */
	private Optional<Effective<String>> stickiness() {
		Block at = service.design();
		Optional<Effective<String>> written = Settings.text(at, "stickiness");
		Optional<EffectiveDomain> domain = domain();
		if (written.isPresent() || service.nodes().size() < 2) {
			return written;
		}
		if (domain.filter(d -> d.noFailback().value()).isPresent()) {
			return Optional.of(Effective.derived(STAYS, at, "no-failback", domain.get().noFailback().origin()));
		}
		if (domain.filter(d -> d.ordered().value()).isPresent() || cib.cluster.daemons().value("resource-defaults", "resource-stickiness").filter(Effective::isSet).isPresent()) {
			return Optional.empty();
		}
		return Optional.of(Effective.derived(domain.isPresent() || Settings.find(at, "avoid").isPresent() ? "1" : STAYS, at, "it does not move just because a node has come back"));
	}

	private void recovery(NameValues meta) {
		Optional<Effective<Long>> restarts = Settings.parsed(service.design(), "max-restarts", Counts::parse).filter(r -> r.value() > 0);
		restarts.ifPresent(r -> meta.put("migration-threshold", Effective.derived(String.valueOf(r.value() + 1), r.origin().element(), "one failure more than max-restarts", r.origin())));
		recovery("relocate").ifPresent(r -> meta.put("migration-threshold", Effective.derived("1", r.origin().element(), "it moves after the first failure", r.origin())));
		recovery("restart-disable").ifPresent(r -> cib.report(Code.NO_EQUIVALENT, r.origin(), "'recovery restart-disable'", "When restarts fail, it moves to another node."));
		service.parameter("restart-expire-time").ifPresent(time -> {
			meta.put("failure-timeout", time);
			restarts.ifPresent(r -> cib.report(Code.NEAREST_EQUIVALENT, time.value().origin(),
					"This becomes failure-timeout: all failures are forgotten once there have been none for this long"));
		});
	}

	private Optional<Effective<String>> recovery(String word) {
		return Settings.text(service.design(), "recovery").filter(r -> r.value().equals(word));
	}
}
