package org.clusterwright.core.imports.merge;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Bmc;
import org.clusterwright.model.design.Bond;
import org.clusterwright.model.design.Bonds;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.DrbdResource;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceMethod;
import org.clusterwright.model.design.Gfs2;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.HardwareRaid;
import org.clusterwright.model.design.IscsiTarget;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Psu;
import org.clusterwright.model.design.RaidArray;
import org.clusterwright.model.design.Repository;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.design.Switch;
import org.clusterwright.model.design.SwitchPort;
import org.clusterwright.model.design.VolumeGroup;
import org.clusterwright.model.edit.AffectedSpace;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.KeptValues;
import org.eclipse.emf.common.util.ECollections;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.EReference;
import org.eclipse.emf.ecore.EStructuralFeature;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.xtext.EcoreUtil2;

/** A model of the design that may be changed. Edits name elements of the existing and the imported design; this class finds their equivalents. */
final class WorkingCopy {

	/** Hardware, storage, and elements with files of their own. That the sources do not mention one proves nothing. */
	private static final List<Class<?>> PERMANENT = List.of(Switch.class, SwitchPort.class, Pdu.class, Psu.class, Bmc.class, HardwareRaid.class, Nic.class,
			Network.class, Disk.class, RaidArray.class, Drbd.class, DrbdResource.class, VolumeGroup.class, LogicalVolume.class,
			Partition.class, Gfs2.class, Guest.class, Repository.class, IscsiTarget.class);
	/** A switch keeps its address even if /etc/hosts does not list it. */
	private static final List<EStructuralFeature> HARDWARE = List.of(Literals.SWITCH__ADDRESS, Literals.PDU__ADDRESS, Literals.NIC__MAC,
			Literals.PLUGGED__SWITCH, Literals.PSU__PDU);

	private final Cluster cluster;
	private final Map<EObject, EObject> local = new HashMap<>();
	private final List<AffectedSpace> affected = new ArrayList<>();

	private WorkingCopy(Cluster cluster) {
		this.cluster = cluster;
	}

	/** Wraps {@code model}, which is a copy of {@code design} or another parse of its text. */
	static WorkingCopy of(Cluster model, Cluster design, Map<EObject, EObject> counterparts) {
		WorkingCopy copy = new WorkingCopy(model);
		copy.local.put(design, model);
		Iterator<EObject> twins = model.eAllContents();
		design.eAllContents().forEachRemaining(element -> copy.local.put(element, twins.next()));
		counterparts.forEach((imported, own) -> copy.local.put(imported, copy.local.get(own)));
		return copy;
	}

	static boolean isPermanent(EObject element) {
		return PERMANENT.stream().anyMatch(type -> type.isInstance(element));
	}

	/** Whether the position among its siblings is part of what a statement means. */
	static boolean isOrdered(EObject element) {
		return element instanceof FenceMethod || element instanceof FenceCall || element instanceof ServiceResource || element instanceof Partition;
	}

	Cluster cluster() {
		return cluster;
	}

	/** The storage that the applied edits move or shrink without naming it. */
	List<AffectedSpace> affected() {
		return affected;
	}

	/** A copy with the edit applied; empty if the edit is refused, leaves a dangling reference, or removes what the sources cannot know. */
	Optional<WorkingCopy> with(Edit edit) {
		EcoreUtil.Copier copier = new EcoreUtil.Copier();
		WorkingCopy next = new WorkingCopy((Cluster) copier.copy(cluster));
		copier.copyReferences();
		local.forEach((element, twin) -> next.local.put(element, copier.get(twin)));
		if (!next.apply(edit)) {
			return Optional.empty();
		}
		return copier.entrySet().stream().anyMatch(e -> next.hasLost(e.getKey(), e.getValue())) ? Optional.empty() : Optional.of(next);
	}

	private boolean hasLost(EObject before, EObject after) {
		if (!contains(after)) {
			return isPermanent(before) && !(EcoreUtil.getRootContainer(after) instanceof Node);
		}
		return HARDWARE.stream().anyMatch(f -> f.getEContainingClass().isInstance(before) && before.eIsSet(f) && !after.eIsSet(f));
	}

	/** Returns false if the edit failed; this copy is useless then. */
	boolean apply(Edit edit) {
		KeptValues kept = new KeptValues(cluster);
		try {
			edit.change().accept(this);
		} catch (RefusedEdit e) {
			return false;
		}
		if (dangles()) {
			return false;
		}
		affected.addAll(kept.restore());
		return true;
	}

	private boolean dangles() {
		return EcoreUtil2.eAllContentsAsList(cluster).stream().flatMap(e -> e.eCrossReferences().stream()).anyMatch(target -> !contains(target));
	}

	private boolean contains(EObject element) {
		return EcoreUtil.isAncestor(cluster, element);
	}

	Optional<EObject> find(EObject element) {
		return Optional.ofNullable(local.get(element)).filter(this::contains);
	}

	/** The equivalent of an imported element. If there is none, it is added together with everything it refers to. */
	EObject require(EObject imported) {
		return find(imported).orElseGet(() -> {
			EObject owner = require(imported.eContainer());
			return find(imported).orElseGet(() -> add(imported, owner));
		});
	}

	/** Gives a feature the value that it has in the imported element. */
	void assign(EObject imported, EStructuralFeature feature) {
		find(imported).ifPresent(own -> {
			if (imported.eIsSet(feature)) {
				own.eSet(feature, map(imported.eGet(feature), feature instanceof EReference r && r.isContainment() ? this::part : this::require));
			} else {
				own.eUnset(feature);
			}
		});
	}

	private EObject part(EObject imported) {
		return find(imported).filter(Named.class::isInstance).orElseGet(() -> copy(imported, copy -> { }));
	}

	private static Object map(Object value, UnaryOperator<EObject> equivalent) {
		return switch (value) {
			case List<?> list -> list.stream().map(item -> map(item, equivalent)).toList();
			case EObject element -> equivalent.apply(element);
			default -> value;
		};
	}

	private EObject add(EObject imported, EObject owner) {
		return copy(imported, copy -> {
			if (copy instanceof Section section) {
				section.getStatements().clear(); // each parameter is a difference of its own
			}
			if (owner instanceof Block block && copy instanceof Statement statement) {
				insert(block, statement, imported);
			} else if (owner.eGet(imported.eContainingFeature()) instanceof List<?> siblings) {
				owner.eSet(imported.eContainingFeature(), Stream.concat(siblings.stream(), Stream.of(copy)).toList());
			} else {
				owner.eSet(imported.eContainingFeature(), copy);
			}
		});
	}

	/** The copy is attached before its references are followed, because they may lead back to it. */
	private EObject copy(EObject imported, Consumer<EObject> attach) {
		EcoreUtil.Copier copier = new EcoreUtil.Copier();
		EObject copy = copier.copy(imported);
		copier.forEach((original, twin) -> {
			if (original instanceof Bond && find(original).isPresent()) {
				EcoreUtil.remove(twin);
			} else {
				local.put(original, twin);
			}
		});
		if (copy instanceof Bonds bonds && bonds.getBonds().isEmpty()) {
			throw new RefusedEdit("The design already has these bonds.");
		}
		attach.accept(copy);
		copier.forEach((original, twin) -> original.eClass().getEAllReferences().stream().filter(r -> !r.isContainment() && original.eIsSet(r))
				.forEach(r -> twin.eSet(r, map(original.eGet(r), this::require))));
		return copy;
	}

	private void insert(Block block, Statement statement, EObject imported) {
		Optional<EObject> successor = Counterparts.children(imported.eContainer()).stream().dropWhile(s -> s != imported).skip(1)
				.filter(s -> isOrdered(s) && s.eClass() == imported.eClass()).flatMap(s -> find(s).stream()).filter(s -> s.eContainer() == block).findFirst();
		successor.ifPresentOrElse(s -> block.getStatements().add(block.getStatements().indexOf(s), statement), () -> Insertions.put(block, statement));
	}

	/** Moves a bond into a statement of its own with the imported settings. */
	void separate(Bond imported) {
		Bond bond = (Bond) require(imported);
		Bonds group = (Bonds) bond.eContainer();
		Bonds own = group.getBonds().size() == 1 ? group : Insertions.put(cluster, Optional.of(group), DesignFactory.eINSTANCE.createBonds());
		own.getBonds().add(bond);
		adopt(own, (Bonds) imported.eContainer());
	}

	/** Gives bonds all the imported settings at once, since they share one line of the ifcfg file. Settings that agree keep their text. */
	static void adopt(Bonds own, Bonds imported) {
		ECollections.setEList(own.getStatements(), imported.getStatements().stream()
				.map(wanted -> own.getStatements().stream().filter(s -> EcoreUtil.equals(s, wanted)).findFirst().orElseGet(() -> EcoreUtil.copy(wanted)))
				.distinct().toList());
	}

	/** Puts sibling statements into this order, using the positions that they occupy now. */
	void reorder(List<? extends EObject> order) {
		List<Statement> own = order.stream().flatMap(s -> find(s).stream()).map(Statement.class::cast).toList();
		if (!own.isEmpty() && own.getFirst().eContainer() instanceof Block block) {
			Iterator<Statement> next = own.iterator();
			ECollections.setEList(block.getStatements(), block.getStatements().stream().map(s -> own.contains(s) ? next.next() : s).toList());
		}
	}
}
