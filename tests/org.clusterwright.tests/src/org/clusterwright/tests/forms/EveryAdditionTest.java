package org.clusterwright.tests.forms;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

import org.clusterwright.core.editing.edits.ElementNames;
import org.clusterwright.core.editing.forms.BoxEdits;
import org.clusterwright.core.editing.forms.EditTrial;
import org.clusterwright.core.editing.forms.Entries;
import org.clusterwright.core.editing.forms.FormEdit;
import org.clusterwright.core.editing.forms.FormEdits;
import org.clusterwright.core.editing.properties.FormArea;
import org.clusterwright.core.editing.start.NewDesign;
import org.clusterwright.core.editing.start.NewDesignReview;
import org.clusterwright.core.editing.start.Template;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.tests.Designs;
import org.clusterwright.tests.Sweep;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.EcoreUtil2;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Each Add, with what its dialog suggests, adds no error to any template. Nor does any other answer that it offers. */
class EveryAdditionTest {
	private static final List<String> STACKS = List.of("debian13", "el9", "el10", "rhcs3");
	private static final Set<String> ALWAYS_POSSIBLE = Set.of("add-network", "add-bond", "add-pdu", "add-disk",
			"add-drbdresource", "add-volumegroup", "add-service", "add-with-disk", "add-node");

	private record Case(String design, String text, FormEdit edit, Optional<ElementPath> row, String rowTitle) {
		@Override
		public String toString() {
			return design + ": " + edit.id() + " at " + rowTitle;
		}
	}

	private static Map<String, String> designs() {
		Map<String, String> designs = new TreeMap<>();
		for (Template template : Template.values()) {
			designs.put(template.id(), Designs.read("examples/" + template.id() + ".cluster"));
			for (String stack : STACKS) {
				addNew(designs, Map.of("template", template.id(), "stack", stack));
			}
		}
		addNew(designs, Map.of("template", "service", "stack", "debian13", "pdus", "0", "networks", "1"));
		addNew(designs, Map.of("template", "nfs", "stack", "debian13", "machines", "virtual", "net.lan.by", "dhcp"));
		addNew(designs, Map.of("template", "gfs2", "stack", "debian13", "storage", "san"));
		designs.put("tutorial", Designs.tutorial());
		return designs;
	}

	private static void addNew(Map<String, String> designs, Map<String, String> answers) {
		NewDesignReview review = NewDesignReview.of(new NewDesign(answers), Designs.LANGUAGE, () -> false);
		// Some templates are not for every stack.
		if (!review.hasErrors()) {
			designs.put(new TreeMap<>(answers).values().toString(), review.text());
		}
	}

	/** Without a selection, and on the last row of each kind that changes what the edit is about. */
	private static List<Case> cases(String name, String text) {
		EffectiveCluster cluster = Designs.effective(text);
		Map<String, Case> cases = new TreeMap<>();
		for (FormArea page : FormArea.values()) {
			for (FormEdit edit : FormEdits.of(page).stream().filter(FormEdit::adds).toList()) {
				if (edit.applies().test(cluster.design(), Optional.empty())) {
					cases.put(edit.id(), new Case(name, text, edit, Optional.empty(), "the top"));
					continue;
				}
				EcoreUtil2.eAllContentsAsList(cluster.design()).stream()
						.filter(row -> BoxEdits.isThing(row) && edit.applies().test(cluster.design(), Optional.of(row)))
						.findFirst().ifPresent(row -> cases.put(edit.id(), at(name, text, edit, row)));
			}
		}
		for (EObject row : EcoreUtil2.eAllContentsAsList(cluster.design())) {
			BoxEdits.on(cluster, row)
					.forEach(edit -> cases.put(edit.id() + row.eClass().getName(), at(name, text, edit, row)));
		}
		return List.copyOf(cases.values());
	}

	private static Case at(String name, String text, FormEdit edit, EObject row) {
		return new Case(name, text, edit, Optional.of(ElementPath.of(row)), ElementNames.of(row));
	}

	@TestFactory
	Stream<DynamicTest> noAdditionBringsAnError() {
		List<Case> all = new ArrayList<>();
		designs().forEach((name, text) -> all.addAll(cases(name, text)));
		return Sweep.sample(all, 2, one -> one.edit().id()).stream()
				.map(one -> dynamicTest(one.toString(), () -> check(one)));
	}

	private static void check(Case one) {
		Map<String, String> typed = new HashMap<>();
		Map<String, String> types = one.edit().types().apply(Designs.effective(one.text()).design());
		Stream.of("fence_apc", "systemd:", "ocf:heartbeat:Dummy", "script").filter(types::containsKey).findFirst()
				.ifPresent(type -> typed.put(Entries.TYPE, type));
		EditTrial suggested = filled(one, typed);
		List<String> faults = new ArrayList<>(suggested.errors());
		// What a dialog refuses, it says why. An edit that every design can have must go through.
		if (ALWAYS_POSSIBLE.contains(one.edit().id()) && one.row().isEmpty()) {
			suggested.refusal().ifPresent(faults::add);
		}
		for (Entries.Entry entry : suggested.entries().asked()) {
			for (String other : entry.choices().stream().skip(1).limit(Sweep.size(2, 6)).toList()) {
				Map<String, String> changed = new HashMap<>(typed);
				changed.put(entry.label(), other);
				filled(one, changed).errors().forEach(error -> faults.add(other + ": " + error));
			}
		}
		assertEquals(List.of(), faults, one.toString());
	}

	/** Enters what only the user knows, such as the size of a disk. */
	private static EditTrial filled(Case one, Map<String, String> given) {
		Map<String, String> typed = new HashMap<>(given);
		EditTrial trial = EditTrial.of(Designs.LANGUAGE, one.text(), one.edit(), one.row(), typed);
		if (trial.refusal().isEmpty()) {
			return trial;
		}
		int outlet = 7;
		for (Entries.Entry entry : trial.entries().asked()) {
			String label = entry.label();
			if (entry.value().isEmpty() && !label.startsWith("MAC") && !label.matches("Server|Packages|Inst.*")) {
				typed.put(label, switch (label) {
					case "Size" -> "30GB";
					case "Size of the new disk" -> "960GB";
					case "Address" -> one.text().contains("10.20.0.") ? "10.20.0.207" : "192.168.10.207";
					case "URL" -> "https://packages.example.com/stable";
					case "Key" -> Designs.read("testdata/repositories/vendor.asc");
					default -> label.startsWith("Outlet") ? String.valueOf(outlet++) : "x1";
				});
			}
		}
		return EditTrial.of(Designs.LANGUAGE, one.text(), one.edit(), one.row(), typed);
	}
}
