package org.clusterwright.apply.plan;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import org.clusterwright.apply.act.CibCommand;
import org.clusterwright.apply.act.RestartAfterCopy;
import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.step.Step;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.core.document.Block;
import org.clusterwright.formats.guests.GuestStateFiles;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.EffectiveGuest;

/**
 * A change that copies files may stop before it has switched their mount. The earlier storage is then still in use and
 * current, so the way back has to leave out its work on that storage.
 *
 * @param test a command that succeeds if the cluster has the later design's mounts and disks
 */
record AfterSwitch(String test) {
	/** Empty if neither plan copies files. */
	static Optional<AfterSwitch> of(ChangePlan there, ChangePlan back, Design earlier, Design later) {
		if (restarts(there).isEmpty() && restarts(back).isEmpty()) {
			return Optional.empty();
		}
		for (String parameter : List.of("device", "directory", "path", "backing_path")) {
			Map<String, String> before = values(earlier, parameter);
			Map<String, String> after = values(later, parameter);
			TreeSet<String> ids = new TreeSet<>(before.keySet());
			ids.addAll(after.keySet());
			for (String id : ids) {
				String value = after.getOrDefault(id, "");
				if (!value.equals(before.getOrDefault(id, ""))) {
					return Optional.of(new AfterSwitch(CibCommand.hasParameter(id, parameter, value)));
				}
			}
		}
		return ofGuest(earlier, later).map(AfterSwitch::new);
	}

	/** Of the file systems and the LUNs. */
	private static Map<String, String> values(Design design, String parameter) {
		Map<String, String> values = new TreeMap<>();
		for (CibElement primitive : cib(design).all("primitive").toList()) {
			List<String> devices = AgentNeeds.facts(primitive.get("type"), "uses");
			if (primitive.get("type").equals("Filesystem") || devices.contains(parameter)) {
				primitive.pair("instance_attributes", parameter)
						.ifPresent(pair -> values.put(primitive.id(), pair.get("value")));
			}
		}
		return values;
	}

	private static CibElement cib(Design design) {
		return CibElement.parse(design.text(design.nodeNames().getFirst(), LiveCib.PATH)).orElseThrow().configuration();
	}

	/** A guest has its new disk once its definition does, unless the CIB has yet to bring up that disk. */
	private static Optional<String> ofGuest(Design earlier, Design later) {
		Set<String> known = cib(earlier).byId().keySet();
		String node = later.nodeNames().getFirst();
		for (EffectiveGuest guest : later.cluster().guests().described()) {
			String name = guest.name().value();
			String file = later.cluster().guests().definitions(guest.design()).value() + "/" + name + ".xml";
			List<String> old = EffectiveGuest.diskPathsIn(earlier.text(node, file));
			List<String> wanted = EffectiveGuest.diskPathsIn(later.text(node, file));
			Optional<String> disk = wanted.stream().filter(path -> !old.contains(path)).findFirst();
			String isDefined = disk.isPresent() && !wanted.containsAll(old)
					? "grep -Fq " + quote("'" + disk.get() + "'") + " " + quote(file)
					: hasNewStore(earlier, later, GuestStateFiles.pathOf(guest));
			if (!isDefined.isEmpty()) {
				Optional<String> tie = cib(later).all("rsc_colocation").filter(one -> !known.contains(one.id()))
						.map(one -> quote("//rsc_colocation[@id=\"" + one.id() + "\"]")).findFirst();
				return Optional.of(isDefined
						+ tie.map(path -> " && cibadmin --query --xpath " + path + " > /dev/null 2>&1").orElse(""));
			}
		}
		return Optional.empty();
	}

	/** A test for the store of a guest's UEFI variables and its TPM. Empty unless one store replaces another. */
	private static String hasNewStore(Design earlier, Design later, String file) {
		String node = later.nodeNames().getFirst();
		Optional<String> old = GuestStateFiles.storeIn(earlier.text(node, file));
		return GuestStateFiles.storeIn(later.text(node, file)).filter(store -> !old.orElse(store).equals(store))
				.map(store -> "grep -Fxq " + quote(store) + " " + quote(file)).orElse("");
	}

	private static List<RestartAfterCopy> restarts(ChangePlan plan) {
		List<RestartAfterCopy> restarts = new ArrayList<>();
		for (Step step : plan.steps()) {
			for (Action action : step.actions()) {
				if (action instanceof RestartAfterCopy restart) {
					restarts.add(restart);
				}
			}
		}
		return restarts;
	}

	/** The commands that start what the change has stopped, as far as the way back does not have them itself. */
	static List<String> missingStarts(ChangePlan there, ChangePlan back) {
		List<String> known = back.steps().stream().flatMap(step -> step.actions().stream())
				.flatMap(action -> action.commandLines().stream()).toList();
		return restarts(there).stream().flatMap(restart -> restart.manual().lines()).distinct()
				.filter(line -> !known.contains(line)).toList();
	}

	/** The steps of the way back that prepare the earlier storage for the loading of the earlier design. */
	static List<Step> storageSteps(ChangePlan back) {
		List<Step> steps = new ArrayList<>();
		boolean isBeforeLoad = false;
		for (Step step : back.steps().reversed()) {
			isBeforeLoad |= step.kind() == StepKind.RESOURCES;
			if (isBeforeLoad && (step.kind() == StepKind.STORAGE || step.kind() == StepKind.DRBD_COPIES)) {
				steps.add(step);
			}
		}
		return steps;
	}

	/** Makes commands do nothing unless the mounts have been switched. */
	Block guard(Block block) {
		if (block instanceof Block.Commands commands) {
			return new Block.Commands(commands.where(), "if " + test + "; then\n" + commands.lines()
					+ "else cibadmin --query > /dev/null && echo 'ok: the earlier storage is still in use'; fi\n");
		}
		return block;
	}
}
