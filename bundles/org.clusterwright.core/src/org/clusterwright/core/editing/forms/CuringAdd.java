package org.clusterwright.core.editing.forms;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.core.editing.properties.FormArea;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.emf.ecore.util.EcoreUtil;

/**
 * An Add that ends a problem. Unlike a quick fix, it may have to ask for facts about the hardware.
 *
 * @param page where the edit is in the Add menu
 * @param row  what it is added to or on
 */
public record CuringAdd(FormArea page, FormEdit edit, ElementPath row) {
	/** @param element the one at which the problem is reported */
	public static List<CuringAdd> of(Finding problem, EObject element) {
		Cluster design = (Cluster) EcoreUtil.getRootContainer(element);
		List<CuringAdd> cures = new ArrayList<>();
		for (String id : additions(problem.code())) {
			for (FormArea page : FormArea.values()) {
				FormEdits.of(page).stream()
						.filter(edit -> edit.id().equals(id) && edit.applies().test(design, Optional.of(element)))
						.forEach(edit -> cures.add(new CuringAdd(page, edit, ElementPath.of(element))));
			}
		}
		return cures;
	}

	/** Whether a problem of this kind usually has one. */
	public static boolean isKnown(Code code) {
		return !additions(code).isEmpty();
	}

	private static List<String> additions(Code code) {
		return switch (code) {
			case FENCED_BY_BMC_ALONE -> List.of("add-pdu", "add-fencedevice");
			case NOT_FENCED, FENCED_BY_HYPERVISOR_ALONE -> List.of("add-fencedevice");
			case BOND_UNUSED, RING_MISSING -> List.of("add-network");
			case BOND_WITH_ONE_NIC -> List.of("add-nics");
			case BOND_ON_ONE_SWITCH -> List.of("add-switch");
			case SBD_EVEN_SPLIT -> List.of("add-node");
			case DISK_UNUSED -> List.of("add-drbdresource", "add-volumegroup", "add-volume", "add-guest");
			case DRBD_UNUSED -> List.of("add-volumegroup", "add-volume", "add-guest");
			case VOLUME_GROUP_EMPTY -> List.of("add-physicalvolume");
			case GUEST_TPM_STAYS_BEHIND, GUEST_UEFI_STAYS_BEHIND -> List.of("add-state-disk");
			case GUEST_WITHOUT_DISK -> List.of("add-guestdisk");
			case EMPTY_SERVICE -> List.of("add-serviceresource");
			default -> List.of();
		};
	}
}
