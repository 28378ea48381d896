package org.clusterwright.core.editing.migrate;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.clusterwright.core.editing.migrate.MigrationNote.Kind;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.Nic;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.eclipse.emf.ecore.EObject;

/** Effective values that differ between two stacks although the design says the same. */
record ChangedValues(EffectiveCluster before, EffectiveCluster after, Notes notes) {
	void report() {
		token();
		before.replication().design().ifPresent(this::drbd);
		before.nodes().forEach(this::nics);
		before.guests().described().forEach(this::guest);
	}

	private void token() {
		long old = before.daemons().millis("totem", "token");
		long now = after.daemons().millis("totem", "token");
		if (old != now) {
			notes.add(Kind.DECISION, before.daemons().section("totem").map(EObject.class::cast).orElse(before.design()), "token timeout", "The default changes from " + old + " ms to " + now
					+ " ms. A shorter timeout fails over sooner, but also fences a node after a shorter stall. To keep the old one, set 'totem { token " + old + "ms }'.");
		}
	}

	private void drbd(Drbd design) {
		String old = before.replication().dialect().version();
		String now = after.replication().dialect().version();
		if (!old.equals(now)) {
			notes.add(Kind.CHANGE, design, "drbd", "DRBD " + now + " replaces " + old + ". The files are generated in its syntax, and the resources get new metadata.");
		}
	}

	private void nics(EffectiveNode node) {
		List<Nic> old = Statements.all(node.design(), Nic.class);
		List<Nic> now = Statements.all(after.nodes().get(before.nodes().indexOf(node)).design(), Nic.class);
		List<String> renamed = new ArrayList<>();
		for (int i = 0; i < old.size(); i++) {
			String from = before.nicNames().device(old.get(i)).value();
			String to = after.nicNames().device(now.get(i)).value();
			if (!from.equals(to)) {
				renamed.add(from + " becomes " + to);
			}
		}
		if (!renamed.isEmpty()) {
			notes.add(Kind.CHANGE, old.getFirst(), "NICs of " + node.name().value(), String.join(", ", renamed) + ". Update any scripts that use the old names.");
		}
	}

	private void guest(EffectiveGuest guest) {
		List<String> changed = new ArrayList<>();
		for (SettingSpec spec : after.catalog().named("guest")) {
			Optional<String> old = before.catalog().spec("guest", spec.key()).flatMap(SettingSpec::defaultText);
			if (Settings.find(guest.design(), spec.key()).isEmpty() && old.isPresent() && spec.defaultText().isPresent() && !old.equals(spec.defaultText())) {
				changed.add(spec.key() + " " + spec.defaultText().get() + " instead of " + old.get());
			}
		}
		if (!changed.isEmpty()) {
			notes.add(Kind.DECISION, guest.design(), "guest " + guest.name().value(),
					"Its defaults change: " + String.join(", ", changed) + ". An old operating system may not boot on the new virtual hardware, so try a copy first.");
		}
	}
}
