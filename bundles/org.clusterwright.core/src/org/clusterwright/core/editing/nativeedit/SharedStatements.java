package org.clusterwright.core.editing.nativeedit;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Bond;
import org.clusterwright.model.design.Bonds;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveFenceDevice;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.xtext.EcoreUtil2;

/** Splits a statement for several bonds or fence devices, so that one of them can be edited. No file changes by it. */
final class SharedStatements {
	private SharedStatements() {
	}

	/** @param touched the keys of the facts that the user has changed */
	static Stream<OwnerEdit> splits(EffectiveCluster cluster, Set<String> touched) {
		Set<String> words = touched.stream().flatMap(key -> Stream.of(key.split("[ /@>:]+")))
				.flatMap(word -> Stream.of(word, word.replaceAll("^ifcfg-|\\.nmconnection$", "")))
				.collect(Collectors.toSet());
		Predicate<Bond> isTouched = bond -> words.contains(bond.getName());
		return Stream.concat(Statements.all(cluster.design(), Bonds.class).stream()
				.filter(bonds -> bonds.getBonds().stream().map(isTouched::test).distinct().count() > 1)
				.map(bonds -> OwnerEdit.of(bonds, "split, so that the others stay as they are",
						same -> split(same, isTouched))),
				cluster.fencing().devices().stream().filter(device -> words.contains(device.name().value()))
						.map(EffectiveFenceDevice::design).filter(FenceDevice::isPerNode).distinct()
						.map(device -> OwnerEdit.of(device, "split into one for each node", SharedStatements::split)));
	}

	/** Whether an edit has changed the settings that several bonds share. */
	static boolean changesSharedBonds(Cluster before, Cluster after) {
		List<Bonds> old = Statements.all(before, Bonds.class);
		return Statements.all(after, Bonds.class).stream().filter(bonds -> bonds.getBonds().size() > 1)
				.anyMatch(bonds -> old.stream().noneMatch(was -> EcoreUtil.equals(was.getStatements(),
				bonds.getStatements())));
	}

	private static void split(Bonds bonds, Predicate<Bond> leaves) {
		Bonds own = Insertions.put((Block) bonds.eContainer(), Optional.of(bonds), EcoreUtil.copy(bonds));
		own.getBonds().clear();
		own.getBonds().addAll(bonds.getBonds().stream().filter(leaves).toList());
	}

	private static void split(FenceDevice shared) {
		Cluster design = (Cluster) shared.eContainer();
		String address = Stacks.fenceWords(design).address();
		for (EffectiveFenceDevice device : Stacks.effective(design).fencing().devices().stream()
				.filter(one -> one.design() == shared).toList()) {
			FenceDevice own = EcoreUtil.copy(shared);
			own.setName(device.name().value());
			own.setPerNode(false);
			own.setPattern(null);
			design.getStatements().add(design.getStatements().indexOf(shared), own);
			Parameter.find(device.parameters(), address)
					.ifPresent(found -> Parameters.set(own, address, found.value().value()));
			EcoreUtil2.getAllContentsOfType(device.node().orElseThrow().design(), FenceCall.class).stream()
					.filter(call -> call.getDevice() == shared).forEach(call -> call.setDevice(own));
		}
		EcoreUtil.remove(shared);
	}
}
