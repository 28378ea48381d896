package org.clusterwright.dsl.validation;

import java.util.List;
import java.util.Optional;

import org.clusterwright.model.data.DataPlaces;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.GuestDisk;
import org.clusterwright.model.edit.GuestServices;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.GuestStates;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.ReplicatedResource;
import org.clusterwright.model.effective.Replication;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.failure.StrandedData;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FixArg;
import org.clusterwright.model.findings.Severity;
import org.eclipse.xtext.validation.Check;

/** A guest's UEFI variables and the state of its TPM go wherever it runs. */
public class GuestStateChecks extends DslChecks {
	private static final String NVRAM_DIRECTORY = "/var/lib/libvirt/qemu/nvram";

	@Check
	public void stateFollowsTheGuest(Guest design) {
		EffectiveCluster cluster = effective(design);
		EffectiveGuest guest = cluster.guests().of(design).orElse(null);
		EffectiveService vm = guest == null ? null : GuestStates.losingService(cluster, guest).orElse(null);
		if (vm == null) {
			return;
		}
		Optional<Origin> tpm = GuestStates.emulatedTpm(guest).filter(_ -> isLocal(vm, GuestStates.TPM_DIRECTORY));
		if (tpm.isPresent()) {
			report(Code.GUEST_TPM_STAYS_BEHIND, design, Literals.NAMED__NAME, design.getName(),
					FixArg.of("service", List.of(vm.name().value())));
		} else if (GuestStates.variables(guest).isPresent() && isLocal(vm, NVRAM_DIRECTORY)) {
			report(Code.GUEST_UEFI_STAYS_BEHIND, design, Literals.NAMED__NAME, design.getName());
		}
	}

	private boolean isLocal(EffectiveService vm, String directory) {
		return !StrandedData.isDeclared(vm, directory)
				&& DataPlaces.of(effective(vm.design())).mountOf(directory).filter(mount -> mount.isShared()).isEmpty();
	}

	@Check
	public void guestHasOneTpm(Guest design) {
		effective(design).guests().of(design).map(GuestStates::tpm).filter(Effective::value)
				.filter(_ -> GuestStates.rawTpm(design).isPresent())
				.ifPresent(tpm -> reportValue(Code.BAD_VALUE, Severity.ERROR, tpm, design,
						Arg.of("parameter", GuestStates.TPM), "the guest has a TPM in raw XML already"));
	}

	@Check
	public void storageSuits(GuestDisk disk) {
		if (disk.isState() && disk.eContainer() instanceof Guest design) {
			effective(design).guests().of(design).flatMap(guest -> obstacle(guest, disk)).ifPresent(
					why -> report(Code.GUEST_STATE_DISK, disk, Literals.GUEST_DISK__STATE, design.getName(), why));
		}
	}

	@Check
	public void storageAllowsMigration(GuestDisk disk) {
		if (!disk.isState() || !(disk.eContainer() instanceof Guest design)) {
			return;
		}
		EffectiveCluster cluster = effective(design);
		Replication replication = cluster.replication();
		List<ReplicatedResource> others = cluster.guests().of(design).stream()
				.flatMap(guest -> guest.hardDisks().stream()).flatMap(one -> one.replica().stream()).toList();
		boolean mayMigrate = !others.isEmpty() && others.stream().allMatch(replication::isDualPrimary)
				&& GuestServices.vm(design).flatMap(vm -> Settings.text(vm, "migrate"))
						.filter(how -> how.value().equals("restart")).isEmpty();
		replication.resource(disk.getResource()).filter(store -> mayMigrate && !replication.isDualPrimary(store))
				.ifPresent(store -> report(Code.GUEST_STATE_ONE_PRIMARY, disk, Literals.GUEST_DISK__RESOURCE,
						store.name().value(), design.getName()));
	}

	private static Optional<String> obstacle(EffectiveGuest guest, GuestDisk design) {
		List<EffectiveGuest.Disk> devices = guest.disks().stream().filter(one -> one.design() == design).toList();
		if (!guest.libvirt().hasUefi()) {
			return Optional.of("guests on this stack have neither UEFI nor a TPM");
		} else if (Statements.all(guest.design(), GuestDisk.class).stream().filter(GuestDisk::isState).toList()
				.getFirst() != design) {
			return Optional.of("the guest has such storage already");
		} else if (devices.size() > 1) {
			return Optional.of("the resource has several volumes");
		} else if (devices.stream().flatMap(one -> one.volume().stream())
				.flatMapToLong(volume -> volume.size().value().bytes().stream())
				.anyMatch(bytes -> bytes < GuestStates.LEAST_SIZE.bytes())) {
			return Optional.of("it is smaller than " + GuestStates.LEAST_SIZE.text());
		}
		return Optional.empty();
	}
}
