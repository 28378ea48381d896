package org.clusterwright.dsl.validation.pacemaker;

import java.util.List;
import java.util.Set;

import org.clusterwright.dsl.validation.DslChecks;
import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.dsl.validation.GuestChecks;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.findings.Code;
import org.eclipse.xtext.validation.Check;

/** A guest's system and its options are those that virt-install takes. */
@ForStack(family = StackFamily.PACEMAKER)
public class GuestSystemChecks extends DslChecks {
	/** With --reinstall, virt-install ignores the others. */
	private static final Set<String> INSTALL_OPTIONS = Set.of("--install", "--cloud-init", "--unattended",
			"--extra-args", "--initrd-inject", "--livecd", "--osinfo", "--noreboot", "--wait", "--autostart",
			"--autoconsole", "--noautoconsole", "--check", "--force", "--debug", "--quiet", "--dry-run", "--print-xml");

	@Check
	public void optionHasEffect(Option option) {
		String key = String.valueOf(option.getKey());
		if (option.eContainer() instanceof Guest && key.startsWith("--") && !INSTALL_OPTIONS.contains(key)
				&& !GuestChecks.GENERATED.contains(key)) {
			report(Code.GUEST_OPTION_UNUSED, option, Literals.OPTION__KEY, key);
		}
	}

	@Check
	public void systemIsKnown(Guest guest) {
		Effective<String> name = Settings.text(guest, "os-variant").orElse(null);
		if (name == null) {
			return;
		}
		effective(guest).stack().guestSystems().filter(systems -> systems.lacks(name.value())).ifPresent(systems -> {
			List<String> meant = systems.nearest(name.value(), 1);
			reportValue(Code.GUEST_SYSTEM_UNKNOWN, Code.GUEST_SYSTEM_UNKNOWN.severity(), name, guest, name.value(),
					meant.isEmpty() ? "" : "; try " + meant.getFirst());
		});
	}
}
