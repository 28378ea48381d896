package org.clusterwright.tests.forms;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.editing.edits.Decisions;
import org.clusterwright.core.editing.edits.ElementNames;
import org.clusterwright.core.editing.edits.Identities;
import org.clusterwright.core.editing.edits.Removal;
import org.clusterwright.core.editing.edits.Reordering;
import org.clusterwright.core.editing.edits.ServiceList;
import org.clusterwright.core.editing.forms.CompoundRows;
import org.clusterwright.core.editing.forms.Entries;
import org.clusterwright.core.editing.forms.FormEdit;
import org.clusterwright.core.editing.forms.FormEdits;
import org.clusterwright.core.editing.forms.FormFields;
import org.clusterwright.core.editing.properties.FormArea;
import org.clusterwright.core.editing.properties.Property;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.model.design.Bond;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.Disk;
import org.clusterwright.model.design.DomainMember;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.GuestDisk;
import org.clusterwright.model.design.GuestNic;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Partition;
import org.clusterwright.model.design.RaidArray;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.tests.Designs;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.EcoreUtil2;
import org.eclipse.xtext.nodemodel.util.NodeModelUtils;

/**
 * Something that a user can do in the forms.
 *
 * @param kind   the ID of a {@link FormEdit}, or remove, move, rename or set
 * @param change returns the element that it is about
 */
record RandomEdit(String kind, String title, BiFunction<Cluster, Decisions, EObject> change) {
	private static final List<String> SIZES = List.of("5gb", "30 G", "100GiB", "1.5t");
	/** Only some choices ask for it. */
	private static final String NEW_DISK = "Size of the new disk";

	static <T> T any(List<T> all, Random random) {
		return all.get(random.nextInt(all.size()));
	}

	/** @param recent gets every other turn, since most faults show one edit later */
	static Optional<RandomEdit> draw(Cluster design, Optional<EObject> recent, Random random) {
		List<EObject> rows = recent.isPresent() && random.nextBoolean() ? List.of(CompoundRows.rowOf(recent.get()))
				: EcoreUtil2.eAllContentsAsList(design).stream().filter(RandomEdit::isRow).toList();
		return switch (random.nextInt(10)) {
			case 0, 1 -> anyRow(rows, _ -> true, random).map(row -> on(row, "remove", "", Removal::remove));
			case 2, 3 -> anyRow(rows, FormFields.NAME::appliesTo, random).map(row -> set(row, FormFields.NAME, random));
			case 4 -> {
				Property field = any(FormFields.ALL, random);
				yield anyRow(rows, field::isOffered, random).map(row -> set(row, field, random));
			}
			case 5 -> anyRow(rows, _ -> true, random).map(row -> on(row, "move", "up", (one, _) -> {
				if (ServiceList.lists(one)) {
					ServiceList.step((ServiceResource) one, -1);
				} else {
					Reordering.step(one, -1);
				}
			}));
			default -> fromCatalog(design, rows, random);
		};
	}

	private static boolean isRow(EObject element) {
		return FormArea.of(element) != FormArea.OVERVIEW && CompoundRows.rowOf(element) == element
				&& (element instanceof Named && element.eContainingFeature().isMany() && !(element instanceof Section)
						|| element instanceof Partition || element instanceof GuestDisk || element instanceof GuestNic
						|| element instanceof DomainMember || element instanceof FenceCall);
	}

	/** Each kind of row is as likely as any other. */
	private static Optional<EObject> anyRow(List<EObject> rows, Predicate<EObject> which, Random random) {
		Collection<List<EObject>> kinds = rows.stream().filter(which).collect(Collectors.groupingBy(
				row -> row.eClass().getName() + CompoundRows.isVolume(row), TreeMap::new, Collectors.toList()))
				.values();
		return kinds.isEmpty() ? Optional.empty() : Optional.of(any(any(List.copyOf(kinds), random), random));
	}

	static RandomEdit on(EObject row, String kind, String value, BiConsumer<EObject, Decisions> change) {
		String fragment = row.eResource().getURIFragment(row);
		return new RandomEdit(kind, kind + " " + ElementNames.of(row) + " " + value, (design, decisions) -> {
			EObject same = design.eResource().getEObject(fragment);
			change.accept(same, decisions);
			return same;
		});
	}

	private static RandomEdit set(EObject row, Property field, Random random) {
		String old = field.written(row).orElse("");
		boolean renames = field == FormFields.NAME && FormFields.nameLabel(row).equals("Name")
				&& !ElementNames.own(row).startsWith("script ");
		String value;
		if (field != FormFields.NAME) {
			value = any(field.choices(row).isEmpty() ? SIZES : field.choices(row), random);
		} else if (FormFields.nameLabel(row).equals("Address")) {
			value = old.replaceFirst("\\.[0-9]+(?=/|$)", "." + random.nextInt(150, 190));
		} else if (row instanceof Disk) {
			value = old.replaceFirst("[a-z]$", "q" + (char) random.nextInt('a', 'z'));
		} else {
			String kind = row instanceof RaidArray ? "md" : row instanceof Bond ? "bond" : "zq";
			String text = NodeModelUtils.getNode(row).getRootNode().getText();
			value = Stream.generate(() -> kind + random.nextInt(100, 127)).filter(name -> !text.contains(name))
					.findFirst().orElseThrow();
		}
		return on(row, renames ? "rename" : "set", "field " + FormFields.ALL.indexOf(field) + " " + old
				+ " " + value, (same, _) -> field.write(same, value));
	}

	private static Optional<RandomEdit> fromCatalog(Cluster design, List<EObject> rows, Random random) {
		FormArea page = random.nextBoolean() ? FormArea.SERVICES : any(List.of(FormArea.values()), random);
		if (FormEdits.of(page).isEmpty()) {
			return Optional.empty();
		}
		FormEdit edit = any(FormEdits.of(page), random);
		Optional<EObject> row = anyRow(rows, one -> (FormArea.of(one) == page || one instanceof Node)
				&& edit.applies().test(design, Optional.of(one)), random);
		if (!edit.applies().test(design, row)) {
			return Optional.empty();
		}
		Optional<ElementPath> path = row.map(ElementPath::of);
		Map<String, String> typed = new TreeMap<>(Map.of(NEW_DISK, "1.92TB", Identities.SEED, "walk"));
		List<String> types = List.copyOf(new TreeSet<>(edit.types().apply(design).keySet()));
		List<String> plain = types.stream().filter(type -> !type.contains(":")).toList();
		if (!types.isEmpty()) {
			typed.put(Entries.TYPE, any(plain.size() > 1 && random.nextBoolean() ? plain : types, random));
		}
		asked(design, edit, path, typed).forEach(entry -> answer(entry, random)
				.ifPresent(v -> typed.put(entry.label(), v)));
		return Optional.of(new RandomEdit(edit.id(), edit.id() + " at " + row.map(ElementNames::of).orElse("the top")
				+ " "
				+ typed, (same, decisions) -> edit.apply(same, path.flatMap(one -> one.find(same)),
						new Entries(typed, decisions))));
	}

	private static List<Entries.Entry> asked(Cluster design, FormEdit edit, Optional<ElementPath> row,
			Map<String, String> typed) {
		Entries entries = new Entries(typed, new Decisions(Map.of()));
		if (edit.dialog() == FormEdit.Dialog.VALUES) {
			new ClusterEditor(Designs.LANGUAGE).edit(NodeModelUtils.getNode(design).getRootNode().getText(),
					same -> edit.apply(same, row.flatMap(one -> one.find(same)), entries));
		}
		return entries.asked().stream().filter(entry -> !entry.label().equals(NEW_DISK)).toList();
	}

	private static Optional<String> answer(Entries.Entry entry, Random random) {
		String label = entry.label().toLowerCase(Locale.ROOT);
		if (!entry.choices().isEmpty() || label.contains("size")) {
			return Optional.of(any(entry.choices().isEmpty() ? SIZES : entry.choices(), random));
		}
		if (entry.label().equals("URL")) {
			return Optional.of("https://packages.example.com/stable");
		}
		if (entry.label().equals("Key")) {
			return Optional.of(Designs.read("testdata/repositories/vendor.asc"));
		}
		int number = random.nextInt(3, 24);
		return Optional.of(label.matches(".*address.*|ip") ? "10.20.0." + (210 + number)
				: label.matches(".*(dir|path|file|config|mount|device).*") ? "/srv/x" + number
						: label.matches("(outlet|plug|interval|timeout).*") ? "" + number : "x" + number)
				.filter(_ -> entry.value().isEmpty());
	}
}
