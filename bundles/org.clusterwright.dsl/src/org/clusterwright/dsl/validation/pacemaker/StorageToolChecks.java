package org.clusterwright.dsl.validation.pacemaker;

import org.clusterwright.dsl.validation.DslChecks;
import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.NetworkRole;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectivePhysicalVolume;
import org.clusterwright.model.effective.LvmConfiguration;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.stack.pacemaker.Locking;
import org.clusterwright.model.values.Size;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.validation.Check;

/** Limits of current LVM, mkfs and QEMU. */
@ForStack(family = StackFamily.PACEMAKER)
public class StorageToolChecks extends DslChecks {
	@Check
	public void sharedGroupsAreProtected(Cluster design) {
		EffectiveCluster cluster = effective(design);
		LvmConfiguration lvm = cluster.lvmConfiguration();
		Statements.section(design, "lvm").ifPresent(section -> {
			Settings.flag(section, "use-lvmlockd").filter(on -> !on.value() && lvm.clustered())
					.ifPresent(v -> refuse(v, section, "use-lvmlockd", "clustered volume groups cannot be used without it"));
			Settings.text(section, "system-id-source").filter(s -> s.value().equals("none") && cluster.volumes().groups().stream().anyMatch(lvm::failsOver))
					.ifPresent(v -> refuse(v, section, "system-id-source", "a volume group that fails over needs a system ID; use uname"));
		});
	}

	/** lvmdevices and a changed machine identity both override search_for_devnames (device_ids_search in LVM). */
	@Check
	public void devicesFileIsOffForDrbd(Cluster design) {
		EffectiveCluster cluster = effective(design);
		Statements.section(design, "lvm").flatMap(section -> Settings.flag(section, "use-devicesfile"))
				.filter(Effective::value)
				.ifPresent(on -> cluster.volumes().groups().stream()
						.filter(group -> group.physicalVolumes().stream().anyMatch(EffectivePhysicalVolume::isOnDrbd))
						.findFirst()
						.ifPresent(group -> reportOrigin(Code.DEVICES_FILE_ON_DRBD, on.origin(),
								group.name().value())));
	}

	@Check
	public void lockManagerSuitsTheLinks(Cluster design) {
		EffectiveCluster cluster = effective(design);
		Statements.section(design, "dlm").filter(s -> Locking.isNeeded(cluster)).ifPresent(section -> Settings.text(section, "protocol")
				.filter(p -> !p.value().equals("sctp") && cluster.networks().withRole(NetworkRole.RING1).isPresent())
				.ifPresent(p -> reportValue(Code.BAD_VALUE, Severity.WARNING, p, section, Arg.of("parameter", "protocol"), "most kernels need sctp with two corosync links")));
	}

	@Check
	public void volumeCanBeCreated(LogicalVolume design) {
		effective(design).volumes().of(design).filter(v -> "xfs".equals(design.getFileSystem()) && v.size().value().bytes().orElse(Long.MAX_VALUE) < 300 * Size.MIB)
				.ifPresent(v -> refuse(v.size(), design, "size", "mkfs.xfs needs at least 300MiB"));
	}

	@Check
	public void qemuCanRunTheGuest(Guest design) {
		effective(design).guests().of(design).ifPresent(guest -> {
			Effective<String> machine = guest.settingOrDefault("machine");
			if (!machine.value().matches("q35|pc|pc-(q35|i440fx)-[a-z0-9.]+")) {
				refuse(machine, design, "machine", "use q35, pc, or a fixed version such as pc-q35-7.2");
			}
			guest.setting("disk-bus").filter(b -> b.value().equals("ide") && machine.value().contains("q35"))
					.ifPresent(b -> refuse(b, design, "disk-bus", "q35 has no IDE; use sata, or set machine pc"));
			guest.uefi().filter(f -> !machine.value().contains("q35")).ifPresent(f -> refuse(f, design, "firmware", "UEFI needs machine q35"));
			guest.windows11().filter(os -> guest.uefi().isEmpty()).ifPresent(os -> refuse(os, design, "os-variant", "Windows 11 needs 'firmware uefi'"));
			guest.setting("cpu-model").filter(m -> m.value().startsWith("cpu64-rhel") || m.value().startsWith("host-"))
					.ifPresent(m -> refuse(m, design, "cpu-model", "QEMU has no such model; remove it, or use cpu-mode"));
			guest.setting("cache").filter(c -> c.value().startsWith("write") && guest.settingOrDefault("io").value().equals("native"))
					.ifPresent(c -> refuse(c, design, "cache", "QEMU needs 'io threads' with " + c.value()));
		});
	}

	private void refuse(Effective<?> value, EObject owner, String parameter, String why) {
		reportValue(Code.BAD_VALUE, Severity.ERROR, value, owner, Arg.of("parameter", parameter), why);
	}
}
