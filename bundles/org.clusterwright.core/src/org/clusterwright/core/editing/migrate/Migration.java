package org.clusterwright.core.editing.migrate;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.editing.migrate.MigrationNote.Kind;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.EditResult;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.dsl.ide.RefusedEdit;
import org.clusterwright.dsl.ide.Replacement;
import org.clusterwright.model.catalog.FenceWords;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.ClusterVersions;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.guesses.ImportGuess;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EObject;

/** What moving a design to another stack means, and the edit of its text that does it. */
public record Migration(String cluster, StackName from, StackName to, List<MigrationNote> notes, List<MigrationStep> steps, List<Replacement> edits) {
	private static final Set<Code> IGNORED = Set.of(Code.NETWORK_SETTING_IGNORED, Code.RAW_WRITTEN_NOWHERE, Code.BOND_OPTION_CONFLICT);
	/** Only notes in a design, but they change how a migrated cluster behaves. */
	private static final Set<Code> APPROXIMATE = Set.of(Code.NEAREST_EQUIVALENT, Code.AUTOSTART_IGNORED, Code.RESOURCE_RENAMED);

	private static final Pattern VERSIONED_DATA = Pattern.compile("/var/lib/(?:postgresql|pgsql)/([0-9][0-9.]*)/\\w+");

	public Migration {
		notes = List.copyOf(notes);
		steps = List.copyOf(steps);
		edits = List.copyOf(edits);
	}

	/** Why a checked design cannot be migrated. Hazards are no obstacle: an old cluster that has them still has to move. */
	private static Optional<String> obstacle(ParsedDesign design, StackName to) {
		return design.findings().stream().filter(f -> f.isError() && !f.code().isHazard()).findFirst().map(f -> "Fix line " + f.place().line() + " first: " + f.message() + ".")
				.or(() -> design.root().isEmpty() ? Optional.of("The file contains no design.") : Optional.empty())
				.or(() -> design.root().filter(r -> Stacks.of(r).name() == to).map(r -> "The design already uses " + to + "."))
				.or(() -> Optional.of("No cluster can be built to move to, because " + ClusterVersions.NO_SYSTEM + ". Choose another stack.").filter(why -> !to.hasSystem()));
	}

	/** @throws RefusedEdit with a reason for the user, if the design is broken or already uses that stack */
	public static Migration of(ClusterLanguage language, ParsedDesign design, StackName to) {
		obstacle(design, to).ifPresent(reason -> {
			throw new RefusedEdit(reason);
		});
		EffectiveCluster before = Stacks.effective(design.root().orElseThrow());
		Departure departure = Departure.from(before.stack().name());
		Notes notes = new Notes(design.text());
		// Exactly: an ordinary edit would pin the old stack's derived values.
		EditResult result = new ClusterEditor(language).editExactly(design.text(), root -> {
			departure.translate(root, notes);
			renameFenceParameters(root, Stacks.named(to).catalog().fenceAgents().words(), notes);
			notes.add(Kind.EDIT, Settings.find(root, "stack").map(EObject.class::cast).orElse(root), "stack", "Becomes " + to + ".");
			Parameters.set(root, "stack", to.toString());
			ImportGuess.removeVersions(root);
			Settings.find(root, ManagedPart.KEY).ifPresent(setting -> notes.add(Kind.EDIT, setting, ManagedPart.KEY,
					"Is removed, because the new cluster is built from blank machines."));
			Parameters.unset(root, ManagedPart.KEY);
			return List.of();
		});
		List<Replacement> edits = switch (result) {
			case EditResult.Edited edited -> edited.replacements();
			case EditResult.Rejected rejected -> throw new RefusedEdit(rejected.reason());
		};
		ParsedDesign migrated = language.validate(Replacement.apply(design.text(), edits));
		EffectiveCluster after = Stacks.effective(migrated.root().orElseThrow());
		problems(design, migrated, edits, notes);
		noteVersionedData(design.text(), to, notes);
		new ChangedValues(before, after, notes).report();
		departure.explain(before, after, notes);
		return new Migration(before.name().value(), before.stack().name(), to, notes.sorted(), new MigrationSteps(before, after, departure).all(), edits);
	}

	public List<MigrationNote> notes(Kind kind) {
		return notes.stream().filter(n -> n.kind() == kind).toList();
	}

	/** The notes of a kind, with those that say the same thing grouped. */
	public Collection<List<MigrationNote>> groups(Kind kind) {
		return notes(kind).stream().collect(Collectors.groupingBy(MigrationNote::text, LinkedHashMap::new, Collectors.toList())).values();
	}

	public String title() {
		return "Migrating " + cluster + " from " + from + " to " + to;
	}

	private static void renameFenceParameters(Cluster design, FenceWords to, Notes notes) {
		FenceWords from = Stacks.fenceWords(design);
		Map<String, String> names = Map.of(from.address(), to.address(), from.user(), to.user(), from.password(), to.password(), from.plug(), to.plug());
		design.eAllContents().forEachRemaining(element -> {
			if (element instanceof Setting setting && (element.eContainer() instanceof FenceDevice || element.eContainer() instanceof FenceCall)) {
				String name = names.getOrDefault(setting.getKey(), to.current(setting.getKey()));
				if (!name.equals(setting.getKey())) {
					notes.add(Kind.EDIT, setting, setting.getKey(), "Renamed to " + name + ".");
					setting.setKey(name);
				}
			}
		});
	}

	/** No check reports such a directory, because it works under any name. */
	private static void noteVersionedData(String text, StackName to, Notes notes) {
		VERSIONED_DATA.matcher(text).results().forEach(path -> notes.add(Kind.DECISION, path.start(), path.group(),
				"By its name, this holds data of PostgreSQL " + path.group(1) + ". Only that version can read it. If "
						+ to + " has another, keep the old server or convert the data."));
	}

	/** Every error on the new stack, and the warnings that the old one did not have. */
	private static void problems(ParsedDesign design, ParsedDesign migrated, List<Replacement> edits, Notes notes) {
		Map<Finding, String> unfenced = MissingFencing.agents(migrated);
		for (Finding finding : migrated.findings()) {
			int offset = offsetBefore(finding.place().offset(), edits);
			boolean known = design.findings().stream().anyMatch(f -> f.code() == finding.code() && f.place().offset() == offset);
			if (finding.isError()) {
				notes.add(Kind.BLOCKER, offset, finding.code().id(), sentence(finding));
			} else if (unfenced.containsKey(finding)) {
				notes.add(Kind.BLOCKER, offset, unfenced.get(finding), "It is not packaged, and without it a node has no "
						+ "way to be fenced. " + finding.args().getLast());
			} else if (finding.code() == Code.NO_EQUIVALENT) {
				notes.add(Kind.LOSS, offset, finding.args().getFirst().replaceAll("\\B'|'\\B", ""), finding.args().getLast());
			} else if (!known && IGNORED.contains(finding.code())) {
				notes.add(Kind.LOSS, offset, topic(migrated, finding), sentence(finding));
			} else if (!known && (finding.severity() == Severity.WARNING || APPROXIMATE.contains(finding.code()))) {
				notes.add(Kind.DECISION, offset, topic(migrated, finding), sentence(finding));
			}
		}
	}

	/** The statement that a problem is in, up to the problem. */
	private static String topic(ParsedDesign design, Finding finding) {
		String text = design.text();
		int offset = finding.place().offset();
		int start = Stream.of("\n", "{ ", "  ").mapToInt(gap -> text.lastIndexOf(gap, offset - 1) + 1).max().orElseThrow();
		return text.substring(start, offset + finding.place().length()).strip().lines().findFirst().orElse("");
	}

	private static String sentence(Finding finding) {
		return finding.message().replaceFirst("(?<![.?])$", ".");
	}

	/** Maps an offset of the edited text back; one inside an edit goes to where the edit begins. */
	private static int offsetBefore(int offset, List<Replacement> edits) {
		int growth = 0;
		for (Replacement edit : edits.stream().sorted(Comparator.comparingInt(Replacement::offset)).toList()) {
			if (offset - growth < edit.offset() + edit.text().length()) {
				return Math.min(offset - growth, edit.offset());
			}
			growth += edit.text().length() - edit.length();
		}
		return offset - growth;
	}
}
