package org.clusterwright.apply.review;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.CibSecrets;
import org.clusterwright.apply.review.ConfigurationOutline.Form;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.JournalEntry;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.CmapSettings;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.FileComparison;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.step.Review.Undone;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.cib.Cib;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.secrets.StandIns;

/**
 * Finds what a plan puts back of changes that were made on the nodes: where the cluster has what none of the applied
 * designs gave it, and the plan changes that.
 */
final class HandEdits {
	private static final int MOST_LINES = 3;
	private static final String EMPTY_CIB = "<cib><configuration><crm_config/><nodes/><resources/><constraints/>"
			+ "</configuration></cib>";

	private final Draft draft;
	private final Optional<JournalEntry> last;
	private final Optional<CibChanges> cib;
	private final List<Change> planned;

	HandEdits(Draft draft, Optional<JournalEntry> last) {
		this.last = last;
		this.draft = draft;
		cib = draft.design().software().hasCib() ? Optional.of(new CibChanges(new LiveCib(draft))) : Optional.empty();
		planned = cib.map(CibChanges::toDesign).orElse(List.of());
	}

	/**
	 * @param applied    the design that was applied last, and those of the applies that have not finished since
	 * @param isBuilding whether the cluster's first build has not ended, so that it may never have had what it lacks
	 */
	List<Undone> undone(List<Design> applied, boolean isBuilding) {
		// The nodes' copy is what was loaded, also if this version generates something else from the same design.
		Stream<String> copy = draft.currentMembers().stream().filter(_ -> draft.design().managesAll())
				.flatMap(node -> draft.node(node).activeFile(Cib.PATH.text()).stream()).limit(1);
		List<CibElement> bases = Stream.concat(applied.stream().map(HandEdits::cibOf), copy)
				.flatMap(text -> CibElement.parse(text).stream()).toList();
		List<Undone> undone = new ArrayList<>();
		if (bases.isEmpty()) {
			sinceImport().ifPresent(undone::add);
		} else {
			List<Change> changes = inCib(bases);
			if (isBuilding && !changes.isEmpty()) {
				List<Change> present = cib.orElseThrow().to(CibElement.parse(EMPTY_CIB).orElseThrow());
				changes.removeIf(change -> present.stream().noneMatch(element -> element.covers(change)));
			}
			if (!changes.isEmpty()) {
				undone.add(new Undone(Undone.Kind.CIB, "changes made to the CIB by hand" + lastWrite(), writer(),
						root("cib-last-written"), Change.texts(changes)));
			}
		}
		for (FileChange file : editedFiles(applied)) {
			String when = draft.node(file.node()).written(file.path()).orElse("");
			undone.add(new Undone(Undone.Kind.FILE, (file.before().isEmpty() ? "the removal of " : "an edit of ") + file
					+ (when.isEmpty() ? "" : ", last modified at " + when), "", when, inFile(file, applied)));
		}
		return undone;
	}

	/** Whether the nodes differ from the design that was applied last, whatever the plan does about it. */
	boolean exist(Design applied) {
		FileComparison comparison = new FileComparison(applied, Optional.of(applied));
		return cib.isPresent() && CibElement.parse(cibOf(applied)).filter(base -> !cib.get().to(base).isEmpty())
				.isPresent() || draft.currentMembers().stream().map(draft::node).map(comparison::of)
						.flatMap(List::stream)
						.anyMatch(file -> file.kind() != FileKind.CIB && !file.isCosmetic());
	}

	/** What the plan changes although it is no difference between the two designs, in the words of the files. */
	List<String> beyond(Optional<Design> found) {
		List<Design> bases = found.stream().toList();
		List<String> changes = new ArrayList<>(Change.texts(inCib(bases.stream().map(HandEdits::cibOf)
				.flatMap(text -> CibElement.parse(text).stream()).toList())));
		// No design has the value of a secret.
		planned.stream().map(Change::text).filter(text -> text.endsWith(" changes")).forEach(changes::add);
		// The designs are compared without what may be an agent's, because that is written only while it is untouched.
		planned.stream().filter(change -> Stream.concat(bases.stream(), Stream.of(draft.design()))
				.anyMatch(design -> LiveCib.ownership(design).isClustersName(change.newPath().getLast())))
				.map(Change::text).forEach(changes::add);
		(found.isEmpty() ? files() : editedFiles(bases)).forEach(file -> changes.addAll(inFile(file, bases)));
		return changes;
	}

	private static String cibOf(Design design) {
		return design.text(design.nodeNames().getFirst(), Cib.PATH.text());
	}

	private List<Change> inCib(List<CibElement> bases) {
		List<Change> changes = new ArrayList<>(planned);
		for (CibElement base : bases) {
			List<Change> edits = changes.isEmpty() ? List.of() : cib.orElseThrow().to(base);
			changes.removeIf(change -> !change.coversAny(edits));
		}
		return changes;
	}

	/** Import takes the CIB's epoch for the version. What has changed since then, nothing records. */
	private Optional<Undone> sinceImport() {
		long version = draft.cluster().version().value();
		String epoch = root("epoch");
		if (planned.isEmpty() || !epoch.matches("\\d{1,18}") || Long.parseLong(epoch) <= version) {
			return Optional.empty();
		}
		return Optional.of(new Undone(Undone.Kind.UNKNOWN, "what was changed in the CIB between the design's version "
				+ version + " and its epoch " + epoch + lastWrite(), writer(), root("cib-last-written"), List.of()));
	}

	/** The CIB tells only of its last write, which need not be the one that is undone. */
	private String lastWrite() {
		String write = (writer() + part(" at ", "cib-last-written")).strip();
		return write.isEmpty() ? "" : " (its last write, which may be another change: " + write + ")";
	}

	private String writer() {
		return (root("update-user") + part(" with ", "update-client") + part(" on ", "update-origin")).strip();
	}

	private String part(String word, String attribute) {
		return root(attribute).isEmpty() ? "" : word + root(attribute);
	}

	private String root(String attribute) {
		return draft.state().cib().map(live -> live.get(attribute)).orElse("");
	}

	private List<FileChange> files() {
		List<String> members = draft.currentMembers();
		return draft.files(file -> members.contains(file.node()) && file.kind() != FileKind.CIB && !file.isCosmetic()
				&& !file.isRemoved() && !file.before().equals(file.after()));
	}

	private List<FileChange> editedFiles(List<Design> bases) {
		return files().stream().filter(file -> {
			SurveyedNode node = draft.node(file.node());
			return !bases.isEmpty() && !node.isPending(file.path()) && !node.isFromBundle(file.path())
					&& !isAsLastApplied(file, node, bases)
					&& bases.stream().allMatch(base -> undoesEdit(file, node, base));
		}).toList();
	}

	/**
	 * The journal's design does not tell what an earlier release made of its firewall, nor the secrets in its files.
	 * Such a file is no edit if it has not been written since the last apply looked at it.
	 */
	private boolean isAsLastApplied(FileChange file, SurveyedNode node, List<Design> bases) {
		if (file.kind() != FileKind.FIREWALL && bases.stream().flatMap(base -> base.file(file.node(), file.path())
				.stream()).noneMatch(earlier -> StandIns.areIn(earlier.content().text()))) {
			return false;
		}
		return last.filter(entry -> node.isUnchangedSince(entry, file.path())).isPresent();
	}

	private boolean undoesEdit(FileChange file, SurveyedNode node, Design base) {
		Optional<NativeFile> earlier = base.file(file.node(), file.path());
		String generated = base.text(file.node(), file.path());
		if (earlier.isEmpty() || generated.equals(draft.design().text(file.node(), file.path()))) {
			return earlier.isPresent();
		}
		// What an earlier patch has made of the file is not known.
		if (earlier.get() instanceof NativeFile.Patch || new FileComparison(base, Optional.of(base))
				.of(node).stream().noneMatch(other -> other.path().equals(file.path()) && !other.isCosmetic())) {
			return false;
		}
		if (file.kind() == FileKind.COROSYNC) {
			return !inFile(file, List.of(base)).isEmpty();
		}
		List<String> old = FileChange.statements(generated);
		List<String> now = FileChange.statements(file.before().orElse(""));
		List<String> next = FileChange.statements(file.after().orElseThrow());
		return now.stream().anyMatch(line -> !old.contains(line) && !next.contains(line))
				|| old.stream().anyMatch(line -> !now.contains(line) && next.contains(line));
	}

	private static List<String> inFile(FileChange file, List<Design> bases) {
		if (file.before().isEmpty()) {
			return List.of("add " + file);
		}
		if (file.kind() != FileKind.COROSYNC) {
			return List.of(file + ": " + lines(file, "-") + OutlineDifference.ARROW + lines(file, "+"));
		}
		List<ConfigurationOutline> now = settings(file.before().get());
		List<Change> changes = new ArrayList<>(OutlineDifference.between(now, settings(file.after().orElseThrow())));
		for (Design base : bases) {
			List<Change> edits = OutlineDifference.between(now, settings(base.text(file.node(), file.path())));
			changes.removeIf(change -> !change.coversAny(edits));
		}
		return Change.texts(changes);
	}

	/** From the diff, since only that is fit to be shown. */
	private static String lines(FileChange file, String sign) {
		List<String> lines = file.diff().lines().filter(line -> line.startsWith(sign))
				.flatMap(line -> FileChange.statements(line.substring(1)).stream()).toList();
		return lines.isEmpty() ? "(no line)" : lines.size() > MOST_LINES ? "(" + lines.size() + " lines)"
				: String.join(" | ", lines);
	}

	private static List<ConfigurationOutline> settings(String corosyncConf) {
		List<ConfigurationOutline> sections = new ArrayList<>();
		CmapSettings.parse(corosyncConf).values().forEach((path, value) -> {
			String key = path.substring(path.lastIndexOf('.') + 1);
			boolean isSecret = key.equals("key") || Secrets.isPassword(key, value);
			sections.add(ConfigurationOutline.of(Form.SECTION, path.replaceFirst("\\.?[^.]*$", "").replace('.', ' '),
					List.of(ConfigurationOutline.value(key, isSecret ? CibSecrets.HIDDEN : value))));
		});
		return ConfigurationOutline.of(Form.SECTION, "", sections).parts();
	}
}
