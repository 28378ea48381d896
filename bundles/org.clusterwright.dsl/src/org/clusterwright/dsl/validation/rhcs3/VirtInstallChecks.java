package org.clusterwright.dsl.validation.rhcs3;

import java.util.Set;
import org.clusterwright.dsl.validation.DslChecks;
import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.findings.Code;
import org.eclipse.xtext.validation.Check;

/** Options of a guest, which go to EL6's virt-install. */
@ForStack(StackName.RHCS3)
public class VirtInstallChecks extends DslChecks {
	/** What people know from later virt-install, and what the script says itself. */
	private static final Set<String> NOT_TAKEN = Set.of("--memory", "--osinfo", "--metadata", "--events", "--resource", "--rng", "--panic", "--tpm", "--memdev", "--iothreads",
			"--qemu-commandline", "--cloud-init", "--unattended", "--sysinfo", "--launchSecurity", "--vsock", "--iommu", "--memorybacking", "--features", "--clock", "--pm",
			"--print-xml-only", "--destroy-on-exit", "--name", "--ram", "--vcpus", "--uuid", "--disk", "--network", "--graphics", "--os-variant", "--cdrom", "--location",
			"--import", "--pxe");

	@Check
	public void optionIsKnown(Option option) {
		if (option.eContainer() instanceof Guest guest) {
			String key = String.valueOf(option.getKey());
			boolean attribute = EffectiveGuest.isAttribute(key) && effective(guest).guests().of(guest).filter(g -> g.anchors().contains(key.split("/")[0])).isPresent();
			if (!attribute && !key.matches("--[a-z][a-z0-9-]*") || NOT_TAKEN.contains(key)) {
				report(Code.GUEST_OPTION, option, DesignPackage.Literals.OPTION__KEY, key);
			}
			for (int i = 0; i < option.getValues().size(); i++) {
				if (Settings.text(option.getValues().get(i)).chars().anyMatch(c -> c < ' ' || c == 0x7f)) {
					reportAt(Code.BAD_VALUE, option, DesignPackage.Literals.OPTION__VALUES, i, key, "a line break or control character is not possible here");
				}
			}
		}
	}
}
