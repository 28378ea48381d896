package org.clusterwright.apply.plan;

import static org.clusterwright.model.text.AdvisedCommand.operate;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.act.CibPush;
import org.clusterwright.apply.cib.FenceDevice;
import org.clusterwright.apply.cib.FenceQuery;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.state.HostsFile;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.fencing.FenceWays;
import org.clusterwright.model.fencing.StonithDevice;
import org.clusterwright.model.placement.FenceUsers;
import org.clusterwright.model.text.WordList;
import org.clusterwright.status.readers.CrmMon;

/** Checks the fence devices, as the design has them. A device that the change removes need not answer. */
public final class FenceSteps {
	private static final String TITLE = "Check that the fence devices answer";
	/** Their monitor fails until the cluster has used or started them. */
	private static final Pattern NEEDS_CLUSTER = Pattern.compile("fence_(scsi|mpath|sbd|kdump)");

	private final Draft draft;
	private final boolean keepsHosts;
	private final List<FenceCheck.Query> early = new ArrayList<>();
	private final List<FenceCheck.Query> late = new ArrayList<>();
	private final Map<String, List<FenceDevice>> usable = new HashMap<>();
	private final List<String> unchecked = new ArrayList<>();

	public FenceSteps(Draft draft, LiveCib cib) {
		this.draft = draft;
		keepsHosts = cib.isAsFound();
		FenceWays live = cib.live().graph().fencing();
		ResourceGraph designed = cib.design().graph();
		FenceUsers allowed = new FenceUsers(designed);
		// A new device may need a package, a network or a node that is not there yet.
		boolean isReady = draft.newNodes().isEmpty() && !draft.state().hasMark(Marks.STOPPED)
				&& draft.files(FileSteps::isReadAtBoot).isEmpty()
				&& draft.members().stream().allMatch(node -> NodeSetupSteps.missingPackages(draft, node).isEmpty());
		for (StonithDevice registered : designed.fencing().devices().stream().filter(this::canAnswer).toList()) {
			FenceDevice device = new FenceDevice(registered);
			if (isLeftOut(device)) {
				continue;
			}
			List<String> users = users(device, allowed);
			if (users.isEmpty() && !draft.absentNodes().isEmpty()) {
				// Only a node that is away would use it.
				continue;
			}
			users.forEach(user -> usable.computeIfAbsent(user, _ -> new ArrayList<>()).add(device));
			Optional<String> asker = users.stream().filter(this::hasJoined).findFirst();
			Optional<FenceDevice> old = live.device(device.id()).map(FenceDevice::new);
			if (asker.isPresent() && old.isPresent() && old.get().agent().equals(device.agent()) && options(device,
					hosts(asker.get(), true)).equals(options(old.get(), hosts(asker.get(), false)))) {
				early.add(query(device, old, List.of(asker.get())));
			} else if (users.isEmpty() || device.needsFencer() || NEEDS_CLUSTER.matcher(device.agent()).matches()) {
				unchecked.add(device.id());
			} else {
				(isReady ? early : late).add(query(device, Optional.empty(), users).changing(old.isPresent()));
			}
		}
	}

	/** The BMC of a dead node is often dead too, and nothing needs it meanwhile. */
	private boolean isLeftOut(FenceDevice device) {
		return draft.state().without().contains(device.id()) || !draft.absentNodes().isEmpty()
				&& draft.unames(draft.nodes()).stream().allMatch(uname -> device.plugs(uname).isEmpty());
	}

	private boolean hasJoined(String node) {
		return draft.node(node).runs("pacemakerd") && draft.members().contains(node)
				&& !draft.state().hasMark(Marks.STOPPED);
	}

	private boolean canAnswer(StonithDevice device) {
		return !device.isDisabled() && (!draft.isSimulated() || device.agent().matches("fence_(ipmilan|apc)"));
	}

	private List<String> users(FenceDevice device, FenceUsers allowed) {
		return draft.cluster().nodes().stream().filter(node -> allowed.mayUse(node.uname().value(), device.id()))
				.map(node -> node.name().value()).filter(draft.nodes()::contains).toList();
	}

	/**
	 * The nodes have answered, so each is running.
	 *
	 * @param live the same device as the cluster has it now
	 */
	private FenceCheck.Query query(FenceDevice device, Optional<FenceDevice> live, List<String> users) {
		String input = options(device, hosts(users.getFirst(), true)).entrySet().stream()
				.map(option -> option.getKey() + "=" + option.getValue() + "\n").collect(Collectors.joining());
		List<String> running = draft.unames(draft.nodes());
		List<String> joined = draft.unames(draft.nodes().stream().filter(this::hasJoined).toList()).stream()
				.filter(uname -> live.filter(old -> old.plugs(uname).equals(device.plugs(uname))).isPresent()).toList();
		return new FenceCheck.Query(new FenceQuery(device, Scripts.print(input), running, joined), users, false);
	}

	/** With addresses for names, since a change to the hosts file is a change to fencing. */
	private static Map<String, String> options(FenceDevice device, Map<String, String> hosts) {
		Map<String, String> options = device.options();
		// A certificate is checked against the name.
		if (options.keySet().stream().noneMatch(name -> name.startsWith("ssl"))) {
			Stream.of("ip", "ipaddr")
					.forEach(name -> options.computeIfPresent(name, (_, host) -> hosts.getOrDefault(host, host)));
		}
		return options;
	}

	private Map<String, String> hosts(String node, boolean isDesigns) {
		String old = draft.node(node).file("/etc/hosts").orElse("");
		String text = isDesigns && !keepsHosts && draft.design().file(node, "/etc/hosts").isPresent()
				? draft.design().text(node, "/etc/hosts") : old;
		return HostsFile.parse(text).addresses();
	}

	/** Asks from one node, whose agents or network may have changed. */
	public void addCheck(StepBuilder step, String node) {
		if (usable.containsKey(node)) {
			step.add(new FenceCheck(usable.get(node).stream()
					.map(device -> query(device, Optional.of(device), List.of(node))).toList()));
		}
	}

	void addLateCheck() {
		if (!late.isEmpty() && !draft.isOffline()) {
			draft.step(StepKind.CHECK, early.isEmpty() ? TITLE : "Check that the new fence devices answer")
					.add(new FenceCheck(late));
			if (!draft.newNodes().isEmpty()) {
				draft.note("A device that answers may still fence the wrong machine. Run the fence tests of the test "
						+ "plan.");
			}
		}
	}

	/** A BMC dies with its node, and Pacemaker gives it up. By now, the plan has seen it answer again. */
	void addCleanup() {
		Set<String> checked = usable.values().stream().flatMap(List::stream).map(FenceDevice::id)
				.filter(id -> !unchecked.contains(id)).collect(Collectors.toSet());
		List<String> failed = draft.state().quorateMonitor().stream()
				.flatMap(monitor -> monitor.report().failures().stream()).map(CrmMon.Failure::resource)
				.filter(checked::contains).distinct().toList();
		if (!failed.isEmpty()) {
			StepBuilder step = draft.step(StepKind.RESOURCES, "Clean up the failures of " + WordList.of(failed));
			List<String> speaker = List.of(draft.state().speaker().orElseThrow().name());
			failed.forEach(id -> step.run(Risk.FENCING, speaker,
					"crm_resource --cleanup --resource " + ShellWords.quote(id)));
			step.run(Risk.NONE, speaker, CibPush.SETTLE);
		}
	}

	/** Called last, when it is known whether there is anything to do. */
	public void addFirstCheck() {
		if (draft.stepCount() > 0 && !unchecked.isEmpty() && !draft.isOffline()) {
			draft.note("These fence devices cannot be checked before the cluster uses them: " + WordList.of(unchecked)
					+ ". Afterward, run " + operate("check-fencing") + ".");
		}
		if (draft.stepCount() > 0 && !early.isEmpty() && !draft.isOffline()) {
			draft.insert(0, StepKind.CHECK, TITLE).add(new FenceCheck(early));
		}
	}
}
