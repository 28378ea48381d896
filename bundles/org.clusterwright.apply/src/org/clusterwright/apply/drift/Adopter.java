package org.clusterwright.apply.drift;

import java.io.IOException;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.apply.drift.Drift.Cause;
import org.clusterwright.apply.drift.Drift.Item;
import org.clusterwright.apply.drift.Drift.Kind;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.OpenPort;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileChange;
import org.clusterwright.apply.step.FileComparison;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.core.editing.nativeedit.EditableDesign;
import org.clusterwright.core.editing.nativeedit.NativeEdit;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.dsl.ide.ClusterEditor;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.Passwords;
import org.clusterwright.formats.cib.Cib;
import org.clusterwright.formats.imports.NativePasswords;
import org.clusterwright.formats.stacks.FileMeaning;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.findings.Code;

/**
 * Takes items into a design, one edit at a time. An edit is kept only if the cluster, compared again, no longer has
 * that difference and has gained no other.
 */
final class Adopter {
	/** What {@code FileComparison} prints in place of a line that may be secret. */
	private static final String HIDDEN_LINE = "(a line that is not shown)";

	private final ClusterLanguage language;
	private final Draft.Inputs inputs;
	private final DriftComparison first;
	private final Map<String, String> reasons = new LinkedHashMap<>();
	private final boolean isRecord;
	private final boolean restores;
	private DriftComparison current;

	/** @param isRecord whether the result only records the cluster, with whatever errors and holds that has */
	Adopter(ClusterLanguage language, Draft.Inputs inputs, boolean isRecord) throws Refusal {
		this.isRecord = isRecord;
		this.language = language;
		this.inputs = inputs;
		// In a record, a value that the plan leaves alone would look like an edit of the design ever after.
		restores = !isRecord || !inputs.design().software().hasCib() || !inputs.state().unreachable().isEmpty()
				|| new LiveCib(new Draft(inputs)).restores();
		first = new DriftComparison(inputs, restores);
		current = first;
	}

	List<Item> items() {
		return first.findings().drift().items();
	}

	/** Whether the item is a firewall file that the design only makes narrower, as a later release may. */
	boolean onlyClosesPorts(Item item) {
		List<FileChange> files = first.files().changesById().getOrDefault(item.id(), List.of());
		return item.cause() == Cause.DESIGN && !files.isEmpty() && files.stream()
				.allMatch(file -> file.kind() == FileKind.FIREWALL
						&& OpenPort.areWithin(file.before().orElse(""), file.after().orElse("")));
	}

	/** Whether every node is a member, and has shown its configuration. */
	boolean isComparable() {
		return first.members().size() == first.draft().nodes().size()
				&& (!design().software().hasCib() || inputs.state().cib().isPresent());
	}

	Adoption adopt(Collection<Item> chosen) throws IOException {
		List<String> ids = chosen.stream().filter(this::isAdoptable).map(this::source).distinct().toList();
		// One item may need another first: a constraint needs its resource, and a resource goes after its constraints.
		DriftComparison before;
		do {
			before = current;
			for (String id : ids) {
				if (!isResolved(id)) {
					take(id);
				}
			}
		} while (before != current);
		List<Item> adopted = first.findings().drift().items().stream().filter(item -> isResolved(item.id())).toList();
		List<String> left = chosen.stream().filter(item -> !isResolved(item.id())).map(item -> item.id() + ": "
				+ reasons.getOrDefault(item.id(), reasons.getOrDefault(source(item), "The design cannot say it.")))
				.map(first.findings()::withoutSecrets).toList();
		return new Adoption(design().parsed().text(), adopted, left);
	}

	private Design design() {
		return current.draft().design();
	}

	private boolean isResolved(String id) {
		Set<String> facts = first.findings().facts(id);
		return !facts.isEmpty() && Collections.disjoint(facts, current.findings().facts());
	}

	/** What corosync and cman run with is adopted from their files. */
	private String source(Item item) {
		FileKind kind = item.id().equals(RunningDrift.COROSYNC) ? FileKind.COROSYNC
				: item.id().startsWith(CmanDrift.NAME + ":") ? FileKind.CLUSTER_CONF : null;
		return first.files().changesById().entrySet().stream().filter(e -> e.getValue().getFirst().kind() == kind)
				.map(Map.Entry::getKey).findFirst().orElse(item.id());
	}

	private boolean isAdoptable(Item item) {
		obstacle(item).ifPresent(reason -> reasons.put(item.id(), reason));
		return !reasons.containsKey(item.id());
	}

	private Optional<String> obstacle(Item item) {
		if (item.kind() == Kind.HOLD) {
			return Optional.of("It is set for the time being, and does not belong in the design.");
		}
		if (item.kind() == Kind.BETWEEN_NODES) {
			return Optional.of("The nodes disagree. "
					+ (item.advice().isEmpty() ? "Adopt the file of one of them, or apply." : item.advice()));
		}
		if (inputs.state().lock().isPresent() || first.findings().item(DriftFindings.APPLY).isPresent()) {
			return Optional.of("An apply has not finished, and the difference may come from it.");
		}
		Optional<Item> now = first.findings().item(item.id());
		boolean isComparable = item.id().matches("(file|cib|sbd|" + CmanDrift.NAME + "):.*|" + RunningDrift.COROSYNC);
		if (isComparable && now.filter(same -> same.diff().equals(item.diff())).isEmpty()) {
			return Optional.of("It has changed since it was listed. Check for drift again.");
		}
		if (item.cause() == Cause.DESIGN) {
			return Optional.of("It is the design that has changed. Apply it, or undo the edit.");
		}
		if (!isComparable || !source(item).matches("(file|cib|sbd):.*")) {
			return Optional.of("No file of the nodes says it. "
					+ (item.advice().isEmpty() ? "Change the design by hand, or put it back." : item.advice()));
		}
		return first.findings().facts(item.id()).isEmpty()
				? Optional.of("No setting differs, so there is nothing to adopt. Apply rewrites the file.")
				: Optional.empty();
	}

	private void take(String id) throws IOException {
		if (id.startsWith("cib:")) {
			String node = design().nodeNames().getFirst();
			String text = CibTakeover.text(current.cib().orElseThrow().cib(), generated(node, Cib.PATH.text()),
					first.cib().orElseThrow().ownersById().get(id), isRecord);
			accept(id, editable().exactly().propose(node, Cib.PATH, text), "");
			return;
		}
		if (id.startsWith("sbd:")) {
			takeSbd(id, first.draft().members().getFirst(), "");
			return;
		}
		FileChange file = first.files().changesById().get(id).getFirst();
		if (SbdAdoption.takes(design().cluster(), file.path())) {
			takeSbd(id, file.node(), file.path());
			return;
		}
		Optional<String> obstacle = obstacle(file);
		if (obstacle.isPresent()) {
			reasons.put(id, obstacle.get());
			return;
		}
		// The text that the node should have is the base, so a practice cluster's own lines are no edit.
		NativeEdit edit = editable().exactly().propose(file.node(), new NativePath(file.path()),
				asGenerated(file, file.after().orElseThrow()), asGenerated(file, file.before().orElseThrow()));
		accept(id, edit, NodeDrift.isClusterWide(design(), file.path()) ? file.path() : "");
	}

	private void takeSbd(String id, String node, String sharedPath) throws IOException {
		Optional<String> text = first.draft().node(node).sbd()
				.flatMap(sbd -> SbdAdoption.text(language, design().parsed().text(), sbd));
		if (text.isPresent()) {
			tryOut(id, text.get(), sharedPath).ifPresent(objection -> reasons.put(id, objection));
		}
	}

	/** An edit can be traced only in the generated layout, and a file that is edited in place has another. */
	private String asGenerated(FileChange file, String text) {
		return design().managesAll() ? text
				: FileMeaning.edit(file.path(), generated(file.node(), file.path()), text).orElse(text);
	}

	private Optional<String> obstacle(FileChange file) {
		if (file.before().isEmpty()) {
			return Optional.of("The file is missing. Remove what generates it from the design, or apply.");
		}
		if (design().file(file.node(), file.path()).filter(NativeFile.Whole.class::isInstance).isEmpty()) {
			return Optional.of("The design only edits some settings in this file. Change them in the design by hand.");
		}
		Set<String> known = file.after().orElseThrow().lines().collect(Collectors.toSet());
		if (known.stream().anyMatch(FileComparison::isSecretAlone)) {
			return Optional.of("A password is alone on a line, so any line may be it. Change the design by hand.");
		}
		boolean hasPassword = file.before().get().lines().filter(line -> !known.contains(line))
				.anyMatch(line -> !NativePasswords.masked(Passwords.masked(line)).equals(line));
		// Where a line with a secret has changed, the node's text has the value in place of the placeholder.
		boolean hasLostPlaceholder = known.stream()
				.anyMatch(line -> line.contains(Secrets.MARK) && !file.before().get().contains(line));
		// The design's rules know the passwords of cluster.conf, but not those of any private file.
		boolean isPrivate = file.diff().contains(HIDDEN_LINE) && file.kind() != FileKind.CLUSTER_CONF;
		return hasPassword || hasLostPlaceholder || isPrivate
				? Optional.of("A changed line may hold a password. Change the design by hand, with \"secret NAME\".")
				: Optional.empty();
	}

	private EditableDesign editable() {
		String text = design().parsed().text();
		return isRecord || design().parsed().hasErrors() ? EditableDesign.despiteHazards(language, text)
				: new EditableDesign(language, text);
	}

	private String generated(String node, String path) {
		return design().generated().tree(node).flatMap(tree -> tree.file(path)).orElseThrow().content().text();
	}

	/** @param sharedPath a file that the other nodes may get from the one that was edited; empty if there is none */
	private void accept(String id, NativeEdit edit, String sharedPath) throws IOException {
		List<NativeEdit.Proposal> proposals = switch (edit) {
			case NativeEdit.Proposal proposal -> List.of(proposal);
			case NativeEdit.Unchanged _ -> List.of();
			case NativeEdit.Refused refused -> {
				reasons.put(id, NativePasswords.masked(refused.reason()));
				// Raw text is the last resort, because no rule checks it.
				yield refused.offers().stream()
						.sorted(Comparator.comparing(offer -> offer.kind() == NativeEdit.OfferKind.RAW))
						.map(NativeEdit.Offer::proposal).toList();
			}
		};
		for (NativeEdit.Proposal proposal : proposals) {
			Optional<String> objection = tryOut(id, proposal, sharedPath);
			if (objection.isEmpty()) {
				return;
			}
			reasons.put(id, objection.get());
		}
	}

	/** Makes the proposal the current design, or says why not. */
	private Optional<String> tryOut(String id, NativeEdit.Proposal proposal, String sharedPath) throws IOException {
		if (proposal.findings().stream()
				.anyMatch(f -> f.code() == Code.LITERAL_PASSWORD || f.code() == Code.DRBD_SECRET_LITERAL)) {
			return Optional.of("It would put a password into the design. Add it by hand, with \"secret NAME\".");
		}
		return tryOut(id, proposal.design(), sharedPath);
	}

	private Optional<String> tryOut(String id, String text, String sharedPath) throws IOException {
		ParsedDesign parsed = language.validate(text);
		Optional<Design> edited = Design.despiteErrors(parsed);
		if (edited.isEmpty() || !isRecord && !ClusterEditor.newMistakes(design().parsed(), parsed).isEmpty()) {
			return Optional.of("It would cause an error in the design.");
		}
		DriftComparison next;
		try {
			next = new DriftComparison(new Draft.Inputs(edited.get().on(inputs.state()), inputs.previous(),
					inputs.state(),
					SecretSource.NONE, false, false), restores);
		} catch (Refusal refusal) {
			return Optional.of("The design would no longer fit the nodes: " + refusal.getMessage());
		}
		Set<String> gained = next.findings().facts();
		if (!Collections.disjoint(gained, first.findings().facts(id))) {
			return Optional.of("The design cannot say exactly this.");
		}
		gained.removeAll(current.findings().facts());
		gained.removeIf(fact -> fact.startsWith(FileDrift.fact(sharedPath)));
		Optional<Item> other = next.findings().drift().items().stream()
				.filter(item -> !Collections.disjoint(next.findings().facts(item.id()), gained)).findFirst();
		if (other.isPresent()) {
			return Optional.of(other.get().id().equals(RunningDrift.COROSYNC)
					? "corosync does not run with it on every node. Put it into effect there first, or edit the design."
					: "The next apply would then change something else: " + other.get().title() + ".");
		}
		current = next;
		return Optional.empty();
	}
}
