package org.clusterwright.core.imports.machines;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.effective.DeviceNames;
import org.clusterwright.model.effective.Portal;
import org.clusterwright.model.effective.StableName;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.text.WordList;
import org.clusterwright.model.values.Size;

/** Chooses the disks for the data. One that is not known to be blank is taken only if the user names it. */
final class DiskProposal {
	private static final String DEVICE = "device";

	private final List<Machine> nodes;
	private final MachineProposal proposal;

	DiskProposal(List<Machine> nodes, MachineProposal proposal) {
		this.nodes = nodes;
		this.proposal = proposal;
	}

	/** Comes before the networks, since DRBD wants one of its own. */
	void chooseStorage() {
		boolean isOpen = nodes.size() > 1 && proposal.given(DEVICE).isEmpty() && proposal.given("disk").isEmpty();
		if (isOpen && target().isPresent() && proposal.offers("storage", "iscsi")) {
			proposal.answer("storage", "iscsi");
		} else if (isOpen && nodes.stream().anyMatch(node -> local(node).isEmpty())
				&& common().anyMatch(lun -> isShared(nodes.getFirst(), lun))) {
			proposal.answer("storage", "san");
		}
	}

	/** One that all nodes are logged in to. */
	private Optional<String> target() {
		return nodes.getFirst().sessions().stream().map(List::getFirst).filter(name -> nodes.stream()
				.allMatch(node -> node.sessions().stream().anyMatch(words -> words.getFirst().equals(name))))
				.findFirst();
	}

	private void proposeLogin() {
		target().ifPresent(name -> {
			List<List<String>> sessions = nodes.stream().flatMap(node -> node.sessions().stream())
					.filter(words -> words.getFirst().equals(name)).toList();
			proposal.answer("san-target", name);
			proposal.answer("portals", sessions.stream().flatMap(words -> Portal.read(
					(words.get(1).contains(":") ? "[" + words.get(1) + "]" : words.get(1)) + ":" + words.get(2))
					.stream()).map(Portal::toString).distinct().sorted().collect(Collectors.joining(", ")));
			// The kernel prints this for a session without CHAP.
			proposal.answer("san-user", sessions.getFirst().stream().skip(3).filter(user -> !user.equals("(null)"))
					.findFirst().orElse(""));
		});
		for (int i = 0; i < nodes.size(); i++) {
			String id = "node." + (i + 1) + ".initiator";
			nodes.get(i).initiator().ifPresent(name -> proposal.answer(id, name));
		}
	}

	void propose() {
		if (proposal.draft().question("portals").isPresent()) {
			proposeLogin();
		}
		if (proposal.draft().question(DEVICE).isPresent()) {
			boolean beside = !proposal.value("disk").equals("data");
			proposal.given(DEVICE).map(name -> named(DEVICE, name, disk -> disk.isBlank() || beside))
					.orElseGet(() -> beside ? onEach(node -> node.disks().stream().filter(FoundDisk::holdsSystem))
							: blank())
					.ifPresent(this::take);
			proposal.given("other-disk").filter(name -> !name.isEmpty())
					.flatMap(name -> named("other-disk", name, FoundDisk::isBlank))
					.ifPresent(disks -> proposal.answer("other-size", size(disks.getFirst())));
		}
		List<FoundDisk> luns = new ArrayList<>(common().toList());
		for (String suffix : List.of("", "2")) {
			Stream.of("wwid" + suffix, "shared-disk" + suffix).filter(id -> proposal.draft().question(id).isPresent())
					.forEach(id -> lun(id, "size" + suffix, luns));
		}
	}

	private static Size size(FoundDisk disk) {
		return Size.ofBytes(disk.bytes());
	}

	/** Whether another node has the same disk, or this one has it on a second path. */
	private boolean isShared(Machine node, FoundDisk disk) {
		return disk.wwn().isPresent() && nodes.stream().flatMap(other -> other.disks().stream()
				.filter(twin -> other != node || twin != disk))
				.anyMatch(twin -> twin.wwn().equals(disk.wwn()) && twin.serial().equals(disk.serial()));
	}

	/** The largest first. */
	private List<FoundDisk> local(Machine node) {
		return node.disks().stream().filter(disk -> disk.isBlank() && !isShared(node, disk))
				.filter(disk -> !proposal.given("other-disk").map(DiskProposal::bare).equals(Optional.of(disk.name())))
				.sorted(Comparator.comparingLong(FoundDisk::bytes).reversed()).toList();
	}

	private static String bare(String device) {
		return device.replaceFirst("^/dev/", "");
	}

	/** One disk for each node, unless a node has none. */
	private Optional<List<FoundDisk>> onEach(Function<Machine, Stream<FoundDisk>> candidates) {
		return Optional.of(nodes.stream().flatMap(node -> candidates.apply(node).limit(1)).toList())
				.filter(disks -> disks.size() == nodes.size());
	}

	/** Disks of one size are best, and then those of one name. */
	private Optional<List<FoundDisk>> blank() {
		Optional<List<FoundDisk>> chosen = local(nodes.getFirst()).stream()
				.flatMap(first -> onEach(node -> local(node).stream()
						.filter(disk -> Math.abs(disk.bytes() - first.bytes()) <= first.bytes() / 10)
						.sorted(Comparator.comparing(disk -> !disk.name().equals(first.name())))).stream())
				.findFirst().or(() -> onEach(node -> local(node).stream()));
		if (chosen.isEmpty()) {
			proposal.answer(DEVICE, "");
			proposal.note(Severity.ERROR, DEVICE, nodes.stream().filter(node -> local(node).isEmpty())
					.map(node -> node.host() + " has no blank disk of its own" + inventory(node) + ". ")
					.collect(Collectors.joining())
					+ "Add or wipe a disk, name the device, or choose another disk layout");
		} else if (nodes.stream().anyMatch(node -> local(node).size() > 1)) {
			proposal.note(Severity.WARNING, DEVICE, "Assumed that the data goes on " + chosen.get().getFirst().name()
					+ ". Blank disks: " + MachineAnswers.each(nodes, "has", node -> WordList.of(local(node).stream()
							.map(disk -> disk.name() + " (" + size(disk) + ")").toList())));
		}
		return chosen;
	}

	private String inventory(Machine node) {
		return node.disks().isEmpty() ? "" : node.disks().stream()
				.map(disk -> disk.isBlank() && isShared(node, disk) ? disk.name() + " is shared" : disk.describe())
				.collect(Collectors.joining("; ", ": ", ""));
	}

	private Optional<List<FoundDisk>> named(String id, String name, Predicate<FoundDisk> isFit) {
		Function<Machine, Stream<FoundDisk>> find = node -> node.disks().stream()
				.filter(disk -> disk.name().equals(bare(name)) || disk.links().contains("/dev/" + bare(name)));
		for (Machine node : nodes) {
			find.apply(node).findFirst().ifPresentOrElse(disk -> {
				if (!isFit.test(disk)) {
					proposal.note(Severity.WARNING, id, "On " + node.host() + ", " + disk.describe()
							+ "; make sure that it is the right disk");
				}
			}, () -> proposal.note(Severity.WARNING, id, node.host() + " has no disk " + name + inventory(node)));
		}
		return onEach(find);
	}

	private void take(List<FoundDisk> disks) {
		FoundDisk first = disks.getFirst();
		Function<Function<FoundDisk, String>, String> listed = what -> MachineAnswers.each(nodes, "has",
				node -> what.apply(disks.get(nodes.indexOf(node))));
		proposal.answer(DEVICE, first.name());
		proposal.answer("size", size(first));
		proposal.answer("sector-size", first.sector());
		if (disks.stream().anyMatch(disk -> disk.sector() != first.sector())) {
			proposal.note(proposal.given("sector-size").isPresent() ? Severity.WARNING : Severity.ERROR, "sector-size",
					listed.apply(disk -> disk.name() + " with sectors of " + disk.sector() + " bytes")
					+ ". Use disks that are alike, or choose a sector size and correct the other node's in the design");
		}
		if (proposal.given("size").isEmpty() && disks.stream().anyMatch(disk -> disk.bytes() != first.bytes())) {
			// What is planned on the smallest fits on all.
			proposal.answer("size", size(disks.stream().min(Comparator.comparingLong(FoundDisk::bytes)).orElseThrow()));
			for (int i = 0; i < disks.size(); i++) {
				proposal.answer("node." + (i + 1) + ".size", size(disks.get(i)));
			}
		}
		if (proposal.given(DEVICE).isEmpty() && disks.stream().anyMatch(disk -> !disk.name().equals(first.name()))) {
			boolean stable = DeviceNames.dependsOnOrder(first.name()) && StackName.of(proposal.value("stack"))
					.flatMap(stack -> Stacks.named(stack).catalog().spec("disk", StableName.KEY)).isPresent();
			proposal.note(stable ? Severity.INFO : Severity.ERROR, DEVICE, "The disks' names differ: "
					+ listed.apply(FoundDisk::name) + (stable ? ". The design says " + first.name()
							+ "; each node finds its disk by size, and from then on by its stable name"
							: ". Name the device, and correct the other node's in the design"));
		}
	}

	/** The blank disks of the first node that every node has under the same identifier, the largest first. */
	private Stream<FoundDisk> common() {
		List<FoundDisk> own = nodes.getFirst().disks();
		return own.stream().filter(disk -> disk.serial().isPresent()
				&& own.stream().filter(path -> path.serial().equals(disk.serial())).findFirst().orElseThrow() == disk
				&& onEach(node -> node.disks().stream().filter(twin -> twin.isBlank() && twin.bytes() == disk.bytes()
						&& twin.serial().equals(disk.serial()))).isPresent())
				.sorted(Comparator.comparingLong(FoundDisk::bytes).reversed());
	}

	private void lun(String id, String sizeId, List<FoundDisk> luns) {
		Function<FoundDisk, List<String>> names = lun -> id.startsWith("wwid") ? lun.serial().stream().toList()
				: lun.links();
		Optional<FoundDisk> chosen = luns.stream().filter(lun -> proposal.given(id).map(names.apply(lun)::contains)
				.orElse(!names.apply(lun).isEmpty())).findFirst();
		chosen.ifPresent(lun -> {
			luns.remove(lun);
			proposal.answer(id, names.apply(lun).getFirst());
			proposal.answer(sizeId, size(lun));
			proposal.note(Severity.INFO, id, "Assumed that the shared disk is " + lun.name() + " (" + size(lun)
					+ "): it is blank, and has the same identifier on every node");
		});
		if (chosen.isEmpty() && proposal.given(id).isEmpty()) {
			proposal.note(proposal.given(sizeId).isPresent() ? Severity.WARNING : Severity.ERROR, sizeId,
					"The machines have no blank disk in common. Attach the shared disk to all, or enter its size");
		}
	}
}
