package org.clusterwright.apply.run;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.clusterwright.apply.cib.CibSecrets;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Step;
import org.clusterwright.apply.storage.DesignedSize;
import org.clusterwright.core.edits.ElementNames;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Bonds;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.SecretValue;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Service;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.secrets.StandIns;
import org.clusterwright.model.text.WordList;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EReference;

/** What an apply changes, in one line for the history: "Add service www; grow sdb to 20 GiB". */
public final class ChangeSummary {
	private static final int MOST_PHRASES = 4;

	/** Services, guests and nodes: what the other changes are usually for. */
	private final Set<String> main = new LinkedHashSet<>();
	private final Set<String> storage = new LinkedHashSet<>();
	private final Set<String> parts = new LinkedHashSet<>();
	private final Set<String> changed = new LinkedHashSet<>();
	/** The elements of the new design whose change a phrase about storage covers. */
	private final Set<EObject> covered = new HashSet<>();

	private ChangeSummary() {
	}

	/**
	 * @param line    names the main changes, and counts the rest
	 * @param changes all of them, as phrases
	 */
	public record Description(String line, List<String> changes) {
	}

	/** What the history will say of a plan. */
	public static Description of(Proposal proposal) {
		return describe(proposal.inputs().previous(), proposal.design(), new Draft(proposal.inputs()).isBuild(),
				proposal.plan().steps());
	}

	/** @param previous what the nodes had, if they know it */
	public static String of(Optional<Design> previous, Design design, boolean isBuild, List<Step> steps) {
		return describe(previous, design, isBuild, steps).line();
	}

	/** @param previous what the nodes had, if they know it */
	public static Description describe(Optional<Design> previous, Design design, boolean isBuild, List<Step> steps) {
		if (isBuild) {
			return new Description("Build the cluster on " + WordList.of(design.nodeNames()), List.of());
		}
		ChangeSummary summary = new ChangeSummary();
		List<String> phrases = previous.map(old -> summary.between(old.cluster(), design.cluster()))
				.filter(found -> !found.isEmpty()).orElseGet(() -> steps.stream().map(Step::title).distinct()
						.map(title -> Character.toLowerCase(title.charAt(0)) + title.substring(1)).toList());
		return new Description(summary.line(phrases), phrases);
	}

	private String line(List<String> phrases) {
		if (phrases.isEmpty()) {
			return "Record the design; nothing changes on the nodes";
		}
		// Beside a new or removed node or service, the other changes mostly follow from it.
		int most = main.isEmpty() ? MOST_PHRASES : Math.min(MOST_PHRASES, phrases.size() - changed.size());
		int shown = phrases.size() > most + 1 ? most : phrases.size();
		String text = String.join("; ", phrases.subList(0, shown))
				+ (shown < phrases.size() ? "; and " + (phrases.size() - shown) + " more changes" : "");
		return Character.toUpperCase(text.charAt(0)) + text.substring(1);
	}

	private List<String> between(EffectiveCluster old, EffectiveCluster next) {
		Map<String, Long> sizes = new HashMap<>();
		DesignedSize.all(old).forEach(size -> sizes.put(size.key(), size.bytes()));
		for (DesignedSize size : DesignedSize.all(next)) {
			long before = sizes.getOrDefault(size.key(), size.bytes());
			if (before != size.bytes()) {
				storage.add((before < size.bytes() ? "grow " : "shrink ") + size.name() + " to " + size.text());
				covered.addAll(List.of(size.element(), size.owner()));
			}
		}
		Map<String, ReplicatedResource> resources = new HashMap<>();
		old.replication().resources().forEach(resource -> resources.put(resource.name().value(), resource));
		next.replication().resources()
				.forEach(resource -> compareHosts(resources.getOrDefault(resource.name().value(), resource), resource));
		compare(old.design(), next.design());
		return Stream.of(main, storage, parts, changed).flatMap(Set::stream).toList();
	}

	private void compareHosts(ReplicatedResource old, ReplicatedResource next) {
		List<String> gone = lacking(old, next);
		List<String> coming = lacking(next, old);
		if (!gone.isEmpty()) {
			String copy = "the copy of " + next.name().value() + " from " + WordList.of(gone);
			storage.add(coming.isEmpty() ? "remove " + copy : "move " + copy + " to " + WordList.of(coming));
			covered.add(next.design());
		}
	}

	private static List<String> lacking(ReplicatedResource resource, ReplicatedResource other) {
		List<String> theirs = other.hosts().stream().map(host -> host.node().name().value()).toList();
		return resource.hosts().stream().map(host -> host.node().name().value()).filter(name -> !theirs.contains(name))
				.toList();
	}

	private void compare(Block old, Block next) {
		Map<String, List<EObject>> before = byName(old);
		Map<String, List<EObject>> after = byName(next);
		after.forEach((name, elements) -> {
			EObject first = elements.getFirst();
			if (!before.containsKey(name)) {
				kindOf(first).add((isSettings(first) ? "set " : "add ") + name);
			} else if (!isSame(before.get(name), elements)) {
				compare(name, before.get(name).getFirst(), first);
			}
		});
		before.forEach((name, elements) -> {
			if (!after.containsKey(name)) {
				kindOf(elements.getFirst()).add((isSettings(elements.getFirst()) ? "unset " : "remove ") + name);
			}
		});
	}

	private void compare(String name, EObject old, EObject next) {
		int known = count();
		if (next instanceof Disk || next instanceof VolumeGroup) {
			compare((Block) old, (Block) next);
		}
		if (known == count() && !covered.contains(next)) {
			changed.add("change " + name);
		}
	}

	private int count() {
		return parts.size() + changed.size();
	}

	private Set<String> kindOf(EObject element) {
		return element instanceof Service || element instanceof Guest || element instanceof Node ? main
				: isSettings(element) ? changed : parts;
	}

	private static boolean isSettings(EObject element) {
		return element instanceof Setting || element instanceof Section;
	}

	/** Blocks that only group their statements are opened, so that a new one reads like a changed one. */
	private static Map<String, List<EObject>> byName(Block block) {
		Map<String, List<EObject>> named = new LinkedHashMap<>();
		for (EObject statement : block.getStatements()) {
			boolean isGroup = statement instanceof Drbd || statement instanceof Section;
			List<? extends EObject> members = isGroup && !((Block) statement).getStatements().isEmpty()
					? ((Block) statement).getStatements() : List.of(statement);
			members.forEach(member -> named.computeIfAbsent(name(member), key -> new ArrayList<>()).add(member));
		}
		return named;
	}

	private static String name(EObject element) {
		return switch (element) {
			case Setting setting when setting.eContainer() instanceof Section section ->
				setting.getKey() + " in " + section.getName();
			case Setting setting when setting.eContainer() instanceof Drbd -> setting.getKey() + " in drbd";
			case Setting setting -> ElementNames.of(setting).replaceFirst("^parameter ", "");
			case Section section -> section.getName();
			case Bonds bonds -> "bond " + WordList.of(bonds.getBonds().stream().map(Named::getName).toList());
			default -> ElementNames.of(element);
		};
	}

	private static boolean isSame(Object old, Object next) {
		if (old instanceof List<?> one && next instanceof List<?> other) {
			return one.size() == other.size()
					&& IntStream.range(0, one.size()).allMatch(i -> isSame(one.get(i), other.get(i)));
		}
		if (!(old instanceof EObject one && next instanceof EObject other)) {
			return Objects.equals(old, next) || old instanceof String masked && next instanceof String text
					&& StandIns.areIn(masked) && !CibSecrets.valuesIn(masked, text).isEmpty();
		}
		// The journal has a stand-in for each password that was written out.
		return one instanceof SecretValue secret && Design.standsInForPasswords("secret " + secret.getSecret())
				|| one.eClass() == other.eClass() && one.eClass().getEAllStructuralFeatures().stream().allMatch(
						feature -> feature instanceof EReference reference && !reference.isContainment()
								? names(one.eGet(feature)).equals(names(other.eGet(feature)))
								: isSame(one.eGet(feature), other.eGet(feature)));
	}

	private static List<String> names(Object referred) {
		return (referred instanceof List<?> all ? all.stream() : Stream.ofNullable(referred))
				.map(element -> ElementNames.of((EObject) element)).toList();
	}
}
