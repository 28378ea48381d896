package org.clusterwright.model.stack;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.Catalog;
import org.clusterwright.model.catalog.FenceWords;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.constraints.ResourceGraph;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Stack;
import org.clusterwright.model.stack.pacemaker.CibTree;
import org.clusterwright.model.stack.pacemaker.CorosyncTree;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.PacemakerStack;
import org.clusterwright.model.stack.rhcs3.Rhcs3;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Which stack a design is for. */
public final class Stacks {
	private static final Stack RHCS3 = new Rhcs3();

	private Stacks() {
	}

	public static Stack named(StackName name) {
		return switch (name.family()) {
			case RHCS -> RHCS3;
			case PACEMAKER -> PacemakerStack.on(Distribution.of(name));
		};
	}

	/** The stack of a design that names none. */
	public static Stack usual() {
		return RHCS3;
	}

	/** The stack of the design that an element is in; the usual one where it names none, or one that there is not, which the rules report. */
	public static Stack of(EObject element) {
		return EcoreUtil.getRootContainer(element) instanceof Cluster design
				? Settings.text(design, "stack").flatMap(s -> StackName.of(s.value())).map(Stacks::named).orElseGet(Stacks::usual)
				: usual();
	}

	/** What the design that an element is in can say. */
	public static Catalog catalog(EObject element) {
		return of(element).catalog();
	}

	/** What the fence agents of the design that an element is in call their parameters. Where there are two names, edits keep to the element's, else the design's. */
	public static FenceWords fenceWords(EObject element) {
		FenceWords words = catalog(element).fenceAgents().words();
		return words.renamed().isEmpty() ? words : words.spelledLike(Stream.concat(fenceKeys(element), fenceKeys(EcoreUtil.getRootContainer(element))).toList());
	}

	private static Stream<String> fenceKeys(EObject element) {
		if (element instanceof Setting setting) {
			return setting.eContainer() instanceof FenceDevice || setting.eContainer() instanceof FenceCall ? Stream.ofNullable(setting.getKey()) : Stream.empty();
		}
		return element.eContents().stream().flatMap(Stacks::fenceKeys);
	}

	/** Makes a design one for the stack, whatever it says. */
	public static void choose(Cluster design, StackName name) {
		Setting setting = Settings.find(design, "stack").orElseGet(() -> {
			Setting made = DesignFactory.eINSTANCE.createSetting();
			made.setKey("stack");
			design.getStatements().add(made);
			return made;
		});
		TextValue value = DesignFactory.eINSTANCE.createTextValue();
		value.setText(name.toString());
		setting.getValues().clear();
		setting.getValues().add(value);
	}

	/** The resources and constraints of a design's finished CIB; empty on a stack that has none. */
	public static Optional<ResourceGraph> resources(EffectiveCluster cluster) {
		return cluster.stack() instanceof PacemakerStack ? Optional.of(CibTree.graph(cluster)) : Optional.empty();
	}

	/** The finished corosync.conf of a design; empty on a stack that has none. */
	public static Optional<ConfigElement> corosync(EffectiveCluster cluster) {
		return cluster.stack() instanceof PacemakerStack ? Optional.of(CorosyncTree.of(cluster)) : Optional.empty();
	}

	/** A node's {@code ring0_addr}, which is all that corosync.conf may call it. */
	public static Optional<String> corosyncAddress(EffectiveCluster cluster, EffectiveNode node) {
		return corosync(cluster).flatMap(tree -> tree.child("nodelist")).stream().flatMap(list -> list.children("node").stream())
				.filter(entry -> entry.origin().element() == node.design()).findFirst().flatMap(entry -> entry.value("ring0_addr"));
	}

	/** The files that {@code configure} blocks can change, as they are without those blocks. */
	public static List<ConfigElement> generatedTrees(EffectiveCluster cluster) {
		return cluster.stack() instanceof PacemakerStack ? List.of(CibTree.derived(cluster), CorosyncTree.derived(cluster)) : List.of();
	}

	/** The effective values of a design on its stack, for the caller alone. */
	public static EffectiveCluster effective(Cluster design) {
		Optional<EffectiveCluster> spare = design.eResource() instanceof SpareValues kept ? kept.takeSpare() : Optional.empty();
		return spare.filter(values -> values.design() == design).orElseGet(() -> new EffectiveCluster(design, of(design)));
	}

	/** Whether {@code depend} can name this as a whole on Pacemaker: a service, a guest or a stated resource. */
	public static boolean canDependOn(EffectiveCluster cluster, String reference) {
		return cluster.stack() instanceof PacemakerStack && CibTree.canDependOn(cluster, reference);
	}
}
