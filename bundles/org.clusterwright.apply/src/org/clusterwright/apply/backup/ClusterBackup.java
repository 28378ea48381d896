package org.clusterwright.apply.backup;

import static org.clusterwright.model.text.AdvisedCommand.command;

import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

import org.clusterwright.apply.cib.CibElement;
import org.clusterwright.apply.cib.CibMount;
import org.clusterwright.apply.nodes.AdvisedOption;
import org.clusterwright.apply.nodes.Fact;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.nodes.Sections;
import org.clusterwright.apply.nodes.Shells;
import org.clusterwright.apply.plan.IdentityCheck;
import org.clusterwright.apply.plan.RestoreSteps;
import org.clusterwright.apply.run.Journal;
import org.clusterwright.apply.state.Backup;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.FileComparison;
import org.clusterwright.apply.step.FileKind;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.core.bundle.packing.PackingItem;
import org.clusterwright.core.bundle.packing.PackingList;
import org.clusterwright.core.output.write.SecretSource;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.setup.WorkloadSteps;
import org.clusterwright.model.text.DataLines;
import org.clusterwright.model.text.ShellQuote;
import org.clusterwright.model.text.WordList;

/** Reads a backup from the nodes, and changes nothing there. The cluster need not run. */
public final class ClusterBackup {
	private static final String SCRIPT = DataLines.text(ClusterBackup.class, "backup.sh");
	private static final String OWNERS = "owners in ";
	/** In bytes, for the files of one node, and again for its settings. */
	private static final long LARGEST_FILES = 8 << 20;

	/** @param gaps in sentences, what a restore would not bring back as the cluster has it */
	public record Result(Backup backup, List<String> gaps) {
	}

	private record Answer(Backup.NodeFiles files, Backup.NodeFiles settings, List<String> accounts,
			List<String> mounted) {
	}

	private final Shells shells;
	private final Draft draft;
	private final Design design;
	private final List<PackingItem> packed;
	private final List<String> gaps = new ArrayList<>();

	/** @param inputs with the design that the cluster has */
	public ClusterBackup(Shells shells, Draft.Inputs inputs) {
		this.shells = shells;
		draft = new Draft(inputs);
		design = draft.design();
		packed = PackingList.of(design.cluster(), design.plan()).items();
	}

	public static Design designIn(Backup backup, ClusterLanguage language) throws Refusal {
		// A rule that is newer than the backup must not keep its cluster down.
		Design design = Design.despiteErrors(language.validate(backup.design())).orElseThrow(() -> new Refusal(
				RefusalCode.DESIGN, "this version of Clusterwright cannot read the design in " + backup));
		RestoreSteps.requireRestorable(design);
		return design;
	}

	/** @param given values for the secrets that the nodes do not show */
	public Result take(SecretSource given) throws IOException {
		check();
		CibElement cib = draft.state().cib().orElseThrow(() -> new Refusal(RefusalCode.UNSEEN,
				"no node shows the cluster's CIB. See " + command("status")));
		Map<String, Answer> answers = Shells.inParallel(draft.nodes(), node -> ask(node, cib));
		SortedMap<String, Backup.NodeFiles> files = new TreeMap<>();
		answers.forEach((node, answer) -> files.put(node, answer.files()));
		SortedMap<String, Backup.NodeFiles> settings = new TreeMap<>();
		answers.forEach((node, answer) -> settings.put(node, answer.settings()));
		LiveCib live = LiveCib.compared(draft, true);
		Backup backup = new Backup(design.name(), Instant.now().truncatedTo(ChronoUnit.SECONDS).toString(),
				design.parsed().text(), secrets(live, given), cib.xml(), accounts(answers), files, settings,
				Journal.files(shells, draft.nodes()));
		findGaps(backup, live);
		List<String> unread = new ArrayList<>(mountPoints(cib));
		answers.values().forEach(answer -> unread.removeAll(answer.mounted()));
		if (!unread.isEmpty()) {
			gaps.add("Not checked: which accounts own the data in " + WordList.of(unread) + ", because no node can "
					+ "read that now. After a restore, they may have other IDs.");
		}
		return new Result(backup, List.copyOf(gaps));
	}

	private void check() throws Refusal {
		RestoreSteps.requireRestorable(design);
		for (String name : draft.nodes()) {
			String advice = ". To go on without it, use " + AdvisedOption.WITHOUT.with(name);
			SurveyedNode node = draft.state().node(name).orElseThrow(() -> new Refusal(RefusalCode.UNREACHABLE,
					name + " cannot be reached: " + draft.state().unreachable().get(name) + advice));
			if (draft.isNew(node) || node.hasMark(Marks.RESTORING)
					|| !draft.clusterName(node).equals(Optional.of(design.name()))) {
				throw new Refusal(RefusalCode.WRONG_MACHINE,
						name + " is not set up as a member of " + design.name() + advice);
			}
			if (!new IdentityCheck(draft).isRightMachine(design.node(name).orElseThrow(), node)) {
				throw Refusal.of(draft.build(List.of()).refusals());
			}
		}
		if (draft.state().lock().isPresent()) {
			throw new Refusal(RefusalCode.LOCKED, draft.state().lock().get().sentence());
		}
	}

	/** The keys, and the user's files that are not on the cluster's storage. */
	private List<String> paths(String node) {
		List<String> paths = new ArrayList<>(RestoreSteps.keys(draft));
		for (PackingItem item : packed) {
			if (item.kind() == PackingItem.Kind.FILE && item.detail().isEmpty() && item.nodes().contains(node)) {
				paths.add(CibMount.plain(item.name()));
			}
		}
		return wanted(paths);
	}

	private List<String> wanted(List<String> paths) {
		List<String> left = draft.leftFiles().stream().map(CibMount::plain).toList();
		return paths.stream().distinct().filter(path -> !left.contains(path)).toList();
	}

	private Answer ask(String node, CibElement cib) throws IOException {
		String users = String.join(" ", WorkloadSteps.accounts(design.cluster().servicePrograms().all()));
		Sections sections = new Sections();
		List<String> files = paths(node);
		List<String> settings = wanted(ServerSettings.paths(design.cluster(), cib));
		StringBuilder script = new StringBuilder(sections.function() + SCRIPT + "\nlargest=" + LARGEST_FILES + " users="
				+ ShellQuote.single(users) + " " + RestoreSteps.designed(design, node) + "\n"
				+ questions("files", files) + questions("settings", settings) + "ask accounts if_there show_accounts "
				+ Scripts.words(files) + " " + Scripts.words(settings) + "\n");
		for (String point : mountPoints(cib)) {
			script.append("ask " + ShellQuote.single(OWNERS + point) + " show_data_owners " + ShellQuote.single(point)
					+ "\n");
		}
		Map<String, Fact<String>> facts = sections.facts(node, shells.query(node, script + Sections.END).output())
				.orElseThrow(() -> new Refusal(RefusalCode.UNSEEN, "the answer of " + node + " breaks off"));
		List<String> accounts = new ArrayList<>(known(facts.get("accounts"), "").lines().toList());
		List<String> mounted = new ArrayList<>();
		for (String point : mountPoints(cib)) {
			facts.get(OWNERS + point).ifKnown().ifPresent(owners -> {
				accounts.addAll(owners.lines().toList());
				mounted.add(point);
			});
		}
		return new Answer(archive(facts, "files"), archive(facts, "settings"), accounts, mounted);
	}

	private static List<String> mountPoints(CibElement cib) {
		return CibMount.all(cib).stream().map(CibMount::point).distinct().toList();
	}

	private static String questions(String kind, List<String> paths) {
		return "ask paths-of-" + kind + " if_there show_paths " + Scripts.words(paths) + "\nask " + kind
				+ " if_there show_" + kind + " " + Scripts.words(paths) + "\n";
	}

	private static Backup.NodeFiles archive(Map<String, Fact<String>> facts, String kind) throws Refusal {
		String archive = known(facts.get(kind), ". To go on without a file or directory, name it with --leave-files");
		return new Backup.NodeFiles(known(facts.get("paths-of-" + kind), "").lines().toList(),
				Base64.getMimeDecoder().decode(archive));
	}

	private static String known(Fact<String> fact, String advice) throws Refusal {
		if (fact.whyUnknown().isPresent()) {
			throw new Refusal(RefusalCode.UNSEEN, "no backup was taken, because " + fact.whyUnknown().get() + advice);
		}
		return fact.ifKnown().orElse("");
	}

	/** The groups come first. An account that has several IDs keeps that of the first node. */
	private List<String> accounts(Map<String, Answer> answers) {
		Map<String, String> lines = new LinkedHashMap<>();
		Set<String> differing = new TreeSet<>();
		for (String line : answers.values().stream().flatMap(answer -> answer.accounts().stream()).toList()) {
			String[] words = line.split(" ");
			String account = words[0] + " " + words[1];
			if (!lines.computeIfAbsent(account, _ -> line).split(" ")[2].equals(words[2])) {
				differing.add(account);
			}
		}
		differing.forEach(account -> gaps.add("The " + account + " has different IDs on the nodes. A restore gives it "
				+ lines.get(account).split(" ")[2] + "."));
		return lines.values().stream().sorted(Comparator.comparing(line -> !line.startsWith("group "))).toList();
	}

	private Map<String, String> secrets(LiveCib cib, SecretSource given) {
		Map<String, Set<String>> found = new TreeMap<>();
		packed.stream().filter(item -> item.kind() == PackingItem.Kind.SECRET)
				.forEach(item -> found.put(item.name(), new TreeSet<>()));
		List<Map<String, String>> places = new ArrayList<>(cib.secrets().valuesAt(Optional.of(cib.live())).values());
		for (String node : draft.nodes()) {
			for (NativeFile file : design.files(node)) {
				// That is only a copy, and may be older than the cluster's CIB.
				if (FileKind.of(file.pathOnNode()) != FileKind.CIB) {
					draft.node(node).file(file.pathOnNode())
							.ifPresent(text -> places.addAll(FileComparison.secretsIn(text, file)));
				}
			}
		}
		places.forEach(place -> place.forEach((name, value) -> found.getOrDefault(name, new TreeSet<>()).add(value)));
		Map<String, String> secrets = new TreeMap<>();
		found.forEach((name, values) -> {
			Optional<String> value = values.size() == 1 ? values.stream().findFirst() : given.value(name);
			value.ifPresentOrElse(known -> secrets.put(name, known), () -> gaps.add("The backup lacks the secret "
					+ name + ", because the nodes show " + (values.isEmpty() ? "no value" : "different values")
					+ " for it. Give it with --secrets, or a restore will ask for it."));
		});
		return secrets;
	}

	private void findGaps(Backup backup, LiveCib cib) throws Refusal {
		for (String node : draft.nodes()) {
			List<String> missing = new ArrayList<>(paths(node));
			missing.removeAll(backup.filesOf(node).paths());
			if (!missing.isEmpty()) {
				gaps.add(node + " has no " + WordList.of(missing) + ".");
			}
		}
		if (!draft.absentNodes().isEmpty()) {
			gaps.add("A restore gives " + WordList.of(draft.absentNodes()) + " the files of "
					+ backup.files().firstKey() + ".");
		}
		if (draft.state().lastEntry().filter(entry -> !entry.isComplete()).isPresent()) {
			gaps.add("An apply has not finished, and the backup has the design from before it. Finish it, and take "
					+ "another backup.");
		} else if (!cib.differences().isEmpty() || draft.allFiles().stream()
				.anyMatch(file -> file.kind() != FileKind.CIB && !file.isCosmetic())) {
			gaps.add("The cluster differs from its design, and a restore builds the design. See " + command("drift")
					+ ".");
		}
	}
}
