package org.clusterwright.model.stack.pacemaker;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.SiblingOrder;
import org.clusterwright.model.findings.Code;

/** The parameters that say which kind of Pacemaker resource a service becomes. */
final class ServiceLayout {
	static final String RUNS_WITH = "runs-with";
	private static final String GROUPED = "grouped";
	private static final String PROMOTABLE = "promotable";
	private static final String SOURCE = "Pacemaker Explained";

	static final List<SettingSpec> SETTINGS = List.of(
			SettingSpec.of(GROUPED, ValueType.FLAG,
			"Whether its resources are a group. If not, constraints keep them in"
					+ " order and on one node", SOURCE).orElse("yes"),
			SettingSpec.of(PROMOTABLE, ValueType.FLAG, "For a service per node: whether Pacemaker promotes an instance,"
					+ " as for a database with one primary", SOURCE).orElse("no"),
			SettingSpec.of(SiblingOrder.KEY, new ValueType.Word(List.of("types", "written")), "How resources beside "
					+ "each other start: storage, exports and addresses first, or all as written", "Clusterwright")
					.orElse("types"),
			KeptIds.CLONE_ID);
	/** A parameter of every resource. */
	static final SettingSpec PARALLEL = SettingSpec.of("parallel", ValueType.FLAG, "In a service with 'grouped no':"
			+ " start alongside the resource before it, not after it. The next one waits for both", SOURCE)
			.orElse("no");

	private ServiceLayout() {
	}

	/** An option of the same name is a meta attribute or the agent's parameter, and is only passed on. */
	private static Optional<Effective<Boolean>> flag(Block block, String key) {
		return Settings.find(block, key).flatMap(_ -> Settings.flag(block, key));
	}

	static boolean isLayoutKey(String key) {
		return SETTINGS.stream().anyMatch(spec -> spec.key().equals(key)) || key.equals(KeptIds.ID.key());
	}

	static boolean isGrouped(EffectiveService service) {
		return flag(service.design(), GROUPED).map(Effective::value).orElse(true);
	}

	static boolean isParallel(EffectiveResource resource) {
		return resource.design() instanceof Block block
				&& flag(block, PARALLEL.key()).map(Effective::value).orElse(false);
	}

	/** Present if it is set to yes. */
	static Optional<Effective<Boolean>> promotable(EffectiveService service) {
		return flag(service.design(), PROMOTABLE).filter(Effective::value);
	}

	static boolean isPromotable(EffectiveService service) {
		return promotable(service).isPresent();
	}

	/**
	 * What a promotable resource needs besides start, stop and monitor. Without a monitor of its own the promoted
	 * instance is not checked at all, and Pacemaker tells the two monitors apart by their intervals.
	 */
	static List<Operation> promotion(List<Operation> usual) {
		Operation monitor = usual.getLast();
		Effective<String> interval = Operation.advised(monitor.interval().origin().element(),
				monitor.interval().value().equals("9s") ? "8s" : "9s");
		Map<String, String> more = new TreeMap<>(monitor.more());
		more.put("role", "Promoted");
		return List.of(new Operation("monitor", interval, monitor.timeout(), more),
				Operation.once("promote", usual.get(0).timeout()), Operation.once("demote", usual.get(1).timeout()));
	}

	/** Reports the parameters that cannot have their effect. */
	static void check(CibDraft cib, EffectiveService service, boolean isClone, int members) {
		Block design = service.design();
		if (!isClone) {
			Stream.concat(promotable(service).stream(), KeptIds.written(design, KeptIds.CLONE_ID.key()).stream())
					.forEach(value -> cib.report(Code.CIB_IMPOSSIBLE, value.origin(), "This needs a clone: write "
							+ "'service NAME per node', in a cluster of two or more nodes"));
		}
		if (isGrouped(service)) {
			service.all().stream().filter(ServiceLayout::isParallel).forEach(resource -> cib.report(Code.CIB_IMPOSSIBLE,
					resource.name().origin(), "A group starts one resource at a time; 'parallel' needs 'grouped no'"));
		} else {
			KeptIds.written(design, KeptIds.ID.key()).ifPresent(id -> cib.report(Code.CIB_IMPOSSIBLE, id.origin(),
					"With 'grouped no' there is no group to have this ID; set 'id' on the resources"));
			flag(design, GROUPED).filter(_ -> isClone && members > 1).ifPresent(off -> cib.report(
					Code.CIB_IMPOSSIBLE, off.origin(), "A clone holds one resource or one group; remove 'grouped no', "
							+ "or give each resource a service of its own and tie them with 'runs-with'"));
		}
	}
}
