package org.clusterwright.apply.plan;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.StepKind;

/** Checks that the fence devices answer, as the design has them. A device that the change removes need not. */
final class FenceSteps {
	private static final String TITLE = "Check that the fence devices answer";
	/** Their monitor fails until the cluster has used or started them. */
	private static final Pattern NOT_ASKED_DIRECTLY = Pattern.compile(
			"fence_(scsi|mpath|sbd|watchdog|kdump)|(?!fence_).*");

	private final Draft draft;
	private final List<FenceCheck.Query> early = new ArrayList<>();
	private final List<FenceCheck.Query> late = new ArrayList<>();

	FenceSteps(Draft draft, LiveCib cib) {
		this.draft = draft;
		Map<String, CibElement> live = cib.live().configuration().byId();
		// A new device may need a package, a network or a node that is not there yet.
		boolean isReady = draft.newNodes().isEmpty() && !draft.state().hasMark(Marks.STOPPED)
				&& draft.files(FileSteps::isReadAtBoot).isEmpty()
				&& draft.members().stream().allMatch(node -> NodeSetup.missingPackages(draft, node).isEmpty());
		for (CibElement device : cib.design().configuration().all("primitive").filter(CibElement::isFenceDevice)
				.filter(this::canAnswer).toList()) {
			List<String> users = users(device, cib.design());
			Optional<String> asker = users.stream().filter(node -> draft.node(node).runs("pacemakerd")
					&& draft.members().contains(node) && !draft.state().hasMark(Marks.STOPPED)).findFirst();
			CibElement old = live.get(device.id());
			if (asker.isPresent() && old != null && old.get("type").equals(device.get("type"))
					&& options(device, hosts(asker.get(), true)).equals(options(old, hosts(asker.get(), false)))) {
				early.add(unchanged(device, asker.get()));
			} else if (!users.isEmpty() && !NOT_ASKED_DIRECTLY.matcher(device.get("type")).matches()) {
				(isReady ? early : late).add(direct(device, users));
			}
		}
	}

	private boolean canAnswer(CibElement device) {
		return !CibPush.isDisabled(device) && (!draft.isSimulated() || device.get("type")
				.matches("fence_(ipmilan|apc)"));
	}

	/** The nodes that are not banned from running it. */
	private List<String> users(CibElement device, CibElement cib) {
		Set<String> banned = cib.configuration().all("rsc_location")
				.filter(c -> c.get("rsc").equals(device.id()) && c.get("score").equals("-INFINITY"))
				.map(c -> c.get("node")).collect(Collectors.toSet());
		return draft.cluster().nodes().stream().filter(node -> !banned.contains(node.uname().value()))
				.map(node -> node.name().value()).toList();
	}

	/** The fencer is asked only if nothing else works: when the monitor fails it tries "list", which needs no BMC. */
	private FenceCheck.Query unchanged(CibElement device, String node) {
		boolean needsFencer = NOT_ASKED_DIRECTLY.matcher(device.get("type")).matches()
				|| device.pairs("instance_attributes").anyMatch(pair -> pair.get("value").equals("lrm://"));
		return needsFencer
				? new FenceCheck.Query(device.id(), List.of(node), "stonith_admin --query " + quote(device.id()))
				: direct(device, List.of(node));
	}

	/** The agent reads its options from standard input, as when Pacemaker calls it. */
	private FenceCheck.Query direct(CibElement device, List<String> users) {
		String action = device.pair("instance_attributes", "pcmk_monitor_action").map(p -> p.get("value"))
				.filter(value -> value.matches("status|list|metadata")).orElse("monitor");
		String input = options(device, hosts(users.getFirst(), true)).entrySet().stream()
				.map(option -> option.getKey() + "=" + option.getValue() + "\n").collect(Collectors.joining());
		return new FenceCheck.Query(device.id(), users,
				Scripts.print(input + "action=" + action + "\n") + " | PYTHONWARNINGS=ignore timeout 60 "
				+ quote(device.get("type")));
	}

	/** With addresses for names, since a change to the hosts file is a change to fencing. */
	private static Map<String, String> options(CibElement device, Map<String, String> hosts) {
		Map<String, String> options = new TreeMap<>();
		device.pairs("instance_attributes").filter(pair -> !pair.get("name").startsWith("pcmk_"))
				.forEach(pair -> options.put(pair.get("name"), pair.get("value")));
		// A certificate is checked against the name.
		if (options.keySet().stream().noneMatch(name -> name.startsWith("ssl"))) {
			Stream.of("ip", "ipaddr")
					.forEach(name -> options.computeIfPresent(name, (k, host) -> hosts.getOrDefault(host, host)));
		}
		return options;
	}

	private Map<String, String> hosts(String node, boolean isDesigns) {
		String old = draft.node(node).file("/etc/hosts").orElse("");
		String text = isDesigns && draft.design().file(node, "/etc/hosts").isPresent() ? draft.design()
				.text(node, "/etc/hosts") : old;
		Map<String, String> addresses = new HashMap<>();
		FileChange.statements(text).stream().map(line -> line.replaceFirst(" ?#.*", "").split(" ")).forEach(
				words -> Arrays.stream(words).skip(1).forEach(name -> addresses.putIfAbsent(name, words[0])));
		return addresses;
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

	/** Called last, when it is known whether there is anything to do. */
	void addFirstCheck() {
		if (draft.stepCount() > 0 && !early.isEmpty() && !draft.isOffline()) {
			draft.insert(0, StepKind.CHECK, TITLE).add(new FenceCheck(early));
		}
	}
}
