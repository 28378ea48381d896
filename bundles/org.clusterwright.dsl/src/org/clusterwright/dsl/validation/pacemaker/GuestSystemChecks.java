package org.clusterwright.dsl.validation.pacemaker;

import java.util.List;

import org.clusterwright.dsl.validation.DslChecks;
import org.clusterwright.dsl.validation.ForStack;
import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.findings.Code;
import org.eclipse.xtext.validation.Check;

/** A guest's system is one that virt-install knows. */
@ForStack(family = StackFamily.PACEMAKER)
public class GuestSystemChecks extends DslChecks {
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
