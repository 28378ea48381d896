package org.clusterwright.core.editing.edits;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.dsl.ide.Renaming;
import org.clusterwright.dsl.validation.Wording;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.FenceMethod;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.RaidArray;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.edit.GuestServices;
import org.clusterwright.model.edit.Names;
import org.clusterwright.model.edit.NextFree;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.util.EcoreUtil;
import org.eclipse.xtext.EcoreUtil2;

/** Gives elements new names. References follow by themselves, since they are written by the name that their target has then. */
public final class Renames {
	private Renames() {
	}

	public static void rename(Named element, String name) {
		complaint(element, name).ifPresent(c -> {
			throw new RefusedEdit(c);
		});
		if ((element instanceof ResourceStatement || element instanceof FenceDevice && CibResourceEdits
				.find((Cluster) element.eContainer(), name).isPresent()) && !name.equals(element.getName())) {
			CibResourceEdits.requireFree((Cluster) EcoreUtil.getRootContainer(element), name);
		}
		if (element instanceof Guest guest && guest.getStatements().isEmpty() && guest.eContainer() instanceof Cluster design
				&& GuestServices.runner(Stacks.effective(design), guest).filter(ResourceStatement.class::isInstance).isPresent()) {
			throw new RefusedEdit("The definition of " + guest.getName() + " is only on the nodes. Import it before you rename the guest.");
		}
		// The ID of a resource cannot begin with a digit, as the name of a PDU can.
		if (element instanceof Pdu pdu && name.matches("[A-Za-z][\\w.-]*")) {
			renameNamesakes(pdu, name);
		}
		if (element instanceof Disk || element instanceof RaidArray) {
			renameDisk((Block) element, name);
		} else if (element instanceof ServiceResource started && "drbd".equals(started.getType()) && NextFree.names(element, Literals.DRBD_RESOURCE).contains(name)) {
			// The service is to start that other DRBD resource; the present one keeps its name.
			element.setName(name);
		} else {
			Renaming.rename(element, name);
		}
	}

	/** To the user, a PDU is one thing with the fence device and the methods that are named after it. */
	private static void renameNamesakes(Pdu pdu, String name) {
		Cluster design = (Cluster) pdu.eContainer();
		for (FenceDevice device : Statements.all(design, FenceDevice.class)) {
			if (device.getPdu() != pdu || !Objects.equals(device.getName(), pdu.getName()) || complaint(device, name).isPresent()) {
				continue;
			}
			for (FenceMethod method : EcoreUtil2.getAllContentsOfType(design, FenceMethod.class)) {
				if (Objects.equals(method.getName(), pdu.getName()) && complaint(method, name).isEmpty()
						&& Statements.all(method, FenceCall.class).stream().anyMatch(call -> call.getDevice() == device)) {
					rename(method, name);
				}
			}
			rename(device, name);
		}
	}

	/** Whatever names the disk or its partitions by device follows. */
	private static void renameDisk(Block disk, String name) {
		DeviceReferences uses = new DeviceReferences(disk);
		List<Long> numbers = Statements.all(disk, Partition.class).stream().map(Partition::getNumber).filter(n -> n != null).toList();
		List<String> before = Stream.concat(Stream.of(uses.device()), numbers.stream().map(uses::device)).toList();
		((Named) disk).setName(name);
		List<String> after = Stream.concat(Stream.of(uses.device()), numbers.stream().map(uses::device)).toList();
		uses.rename(IntStream.range(0, before.size()).boxed().collect(Collectors.toMap(before::get, after::get, (a, b) -> a)));
	}

	/** A name that a sibling of the kind has would make references ambiguous. */
	public static Optional<String> complaint(Named element, String name) {
		if (name.isEmpty()) {
			return Optional.of("A name is required.");
		}
		boolean taken = element.eContainer() != null
				&& element.eContainer().eContents().stream().anyMatch(e -> Names.compete(e, element) && name.equals(((Named) e).getName()));
		return taken ? Optional.of("There is another " + Wording.kind(element.eClass()) + " called '" + name + "'.") : Optional.empty();
	}
}
