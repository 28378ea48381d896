package org.clusterwright.apply.desk;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

import org.clusterwright.apply.cib.ResourceChange;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.core.diagram.LiveState;
import org.clusterwright.core.diagram.Look;
import org.clusterwright.core.diagram.Scene;
import org.clusterwright.core.diagram.Shape.Box;
import org.clusterwright.core.diagram.Shape.Kind;
import org.clusterwright.core.diagram.Sign;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.ManagedService;
import org.clusterwright.model.text.WordList;

/**
 * Where a diagram shows the services that a plan interrupts. A service has no box of its own, so its guest, DRBD
 * devices and mount points are marked, and the nodes on which it stops.
 */
public final class AffectedServices {
	private static final int LONGEST_LIST = 16;

	private record Part(Kind kind, String name) {
	}

	private final Map<Part, Set<String>> services = new HashMap<>();

	private AffectedServices() {
	}

	/** @param designs before and after the change, since a service may be in only one of them */
	public static AffectedServices of(ChangePlan plan, List<EffectiveCluster> designs) {
		AffectedServices affected = new AffectedServices();
		designs.stream().flatMap(design -> ManagedService.all(design).stream())
				.filter(service -> plan.services().contains(service.name())).forEach(affected::add);
		plan.steps().stream().flatMap(step -> step.changes().stream()).filter(ResourceChange::interrupts)
				.forEach(change -> change.from().forEach(host -> nodeName(host, designs)
						.ifPresent(node -> affected.add(Kind.NODE, node, change.service()))));
		return affected;
	}

	/** With the boxes of every service. */
	static AffectedServices all(EffectiveCluster design) {
		AffectedServices all = new AffectedServices();
		ManagedService.all(design).forEach(all::add);
		return all;
	}

	/** Pacemaker knows a node by its host name. */
	private static Optional<String> nodeName(String host, List<EffectiveCluster> designs) {
		return designs.stream().flatMap(design -> design.nodes().stream())
				.filter(node -> node.uname().value().equals(host) || node.name().value().equals(host))
				.map(node -> node.name().value()).findFirst();
	}

	private void add(ManagedService managed) {
		EffectiveService service = managed.service();
		String name = managed.name();
		if (service.isVm()) {
			add(Kind.GUEST, name, name);
		}
		for (EffectiveResource resource : service.all()) {
			if (resource.type().equals("drbd")) {
				add(Kind.DRBD, resource.name().value(), name);
			}
			resource.parameter("mountpoint").ifPresent(point -> add(Kind.MOUNT, point.value().value(), name));
		}
	}

	private void add(Kind kind, String name, String service) {
		services.computeIfAbsent(new Part(kind, name), _ -> new TreeSet<>()).add(service);
	}

	Set<String> at(Box box) {
		return services.getOrDefault(new Part(box.kind(), nameOf(box)), Set.of());
	}

	static String nameOf(Box box) {
		return box.kind() != Kind.DRBD ? box.text()
				: box.element().filter(Named.class::isInstance).map(named -> ((Named) named).getName()).orElse("");
	}

	/** Adds the marks to what the nodes report. Trouble that is there now is never covered. */
	public LiveState over(LiveState reported) {
		return services.isEmpty() ? reported : new LiveState() {
			@Override
			public Map<Box, List<Sign>> signs(Scene scene) {
				Map<Box, List<Sign>> signs = new HashMap<>(reported.signs(scene));
				scene.boxes().stream().filter(box -> !at(box).isEmpty()).forEach(box -> signs.put(box,
						List.of(mark(box, signs.getOrDefault(box, List.of()).stream().findFirst()))));
				return signs;
			}

			@Override
			public Map<Box, Look> looks(Scene scene) {
				return reported.looks(scene);
			}
		};
	}

	/** A box has room for one sign. */
	private Sign mark(Box box, Optional<Sign> reported) {
		Set<String> names = at(box);
		String list = WordList.of(names);
		String sentence = "The plan interrupts " + list + ".";
		String word = box.kind() != Kind.NODE ? "affected"
				: "plan interrupts " + (list.length() <= LONGEST_LIST ? list
						: names.size() + (names.size() == 1 ? " service" : " services"));
		if (reported.isEmpty()) {
			return new Sign(Severity.WARNING, word, sentence);
		}
		Sign sign = reported.get();
		// The word of a node may list its guests, which is too long to add to.
		boolean isReplaced = box.kind() == Kind.NODE && sign.severity() != Severity.ERROR;
		return new Sign(sign.severity(), isReplaced ? sign.word().replaceFirst(":.*", "") + "; " + word : sign.word(),
				sign.text() + "\n" + sentence);
	}
}
