package org.clusterwright.formats.lvm;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.formats.NativeToken;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.HashComments;
import org.clusterwright.formats.imports.ImportNote;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.Value;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.guesses.ImportGuess;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Imports the settings in which an lvm.conf differs from the distribution's, or from what the design would derive. The rest of the file stays the node's own. */
final class LvmImport {
	private static final Pattern SECTION = Pattern.compile("(?m)^[ \\t]*+(?:devices|activation|backup|log|shell|dmeventd|allocation|global|config|tags)\\s*+\\{");
	private static final String VOLUME_LIST = "activation/volume_list";
	private static final int MOST_SETTINGS = 1_000;

	private final DesignDraft draft;
	private final List<FoundFile> files;
	private final FoundFile file;
	private final Map<String, LvmSetting> settings;
	/** A file that is imported by itself must come back with all its settings. */
	private final boolean exact;

	LvmImport(DesignDraft draft, List<FoundFile> files) {
		this.draft = draft;
		this.files = files;
		this.file = files.get(0);
		this.settings = LvmSetting.in(file.text());
		this.exact = files.size() == 1 && file.alone() && draft.effective().nodes().size() < 2 && !LvmSetting.isPatch(file.text());
	}

	/** DRBD has a global section too, and multipath.conf one called devices; neither has assignments. */
	static boolean recognises(FoundFile file) {
		String text = file.text();
		return LvmSetting.isPatch(text) && text.contains("lvm.conf") || SECTION.matcher(text).find()
				&& (!LvmSetting.all(text).isEmpty() || new LvmParser().read(text).errors().isEmpty());
	}

	void read() {
		if (settings.size() > MOST_SETTINGS) {
			draft.refuse(file.name() + " has more than " + MOST_SETTINGS + " settings, more than LVM knows");
			return;
		}
		if (!LvmSetting.isPatch(file.text())) {
			new LvmParser().read(file.text()).errors().forEach(e -> draft.note(file, e.place().offset(), e.place().length(), ImportNote.Kind.LEFT_OUT,
					"syntax error: " + e.message() + "; the rest of the file was not read"));
		}
		Section section = Parameters.section(draft.design(), LvmConf.SECTION);
		differences(section);
		if (exact) {
			keepForm(section);
		} else if (section.getStatements().isEmpty() || draft.effective().volumes().groups().isEmpty() && settings.values().stream().allMatch(this::isStock)) {
			EcoreUtil.remove(section);
		}
	}

	private void differences(Section section) {
		EffectiveCluster cluster = draft.effective();
		Map<String, String> derived = new LinkedHashMap<>();
		cluster.lvmConfiguration().parameters().forEach(p -> derived.put(p.path(), LvmConf.value(p)));
		Map<String, LvmSetting> wanted = new LinkedHashMap<>(settings);
		// Where the file is silent LVM uses its default, and the design must not derive anything else.
		derived.keySet().forEach(path -> StockSettings.named(path).ifPresent(s -> wanted.putIfAbsent(path, s)));
		if (!exact) {
			wanted.computeIfPresent(VOLUME_LIST, (path, setting) -> volumeList(cluster, setting).orElse(null));
		}
		for (LvmSetting setting : wanted.values()) {
			if (setting.fitsDesign() && !(derived.containsKey(setting.path()) ? setting.value().equals(derived.get(setting.path())) : isStock(setting))) {
				draft.comment(Insertions.put(section, setting.statement(cluster)), settings.get(setting.path()) == setting ? comments(setting) : List.of());
			}
		}
	}

	private boolean isStock(LvmSetting setting) {
		return exact ? StockSettings.nameOf(setting).isPresent() : StockSettings.has(setting.path(), setting.value());
	}

	/**
	 * One list for all nodes. It must have every node's own groups, or a node would not boot, and no node's tag, or two nodes could activate a group that fails over.
	 * The design adds the tags itself.
	 */
	private Optional<LvmSetting> volumeList(EffectiveCluster cluster, LvmSetting first) {
		List<Set<String>> lists = files.stream().map(f -> LvmSetting.in(f.text()).get(VOLUME_LIST)).filter(Objects::nonNull)
				.<Set<String>>map(s -> new LinkedHashSet<>(s.assignment().values())).toList();
		Set<String> entries = new LinkedHashSet<>();
		lists.forEach(entries::addAll);
		Set<String> nodes = cluster.nodes().stream().map(n -> "@" + n.name().value().split("\\.", 2)[0]).collect(Collectors.toSet());
		boolean tagged = entries.removeIf(e -> e.startsWith("@") && (nodes.contains(e.split("\\.", 2)[0]) || !lists.stream().allMatch(list -> list.contains(e))));
		if (tagged && cluster.volumes().groups().stream().noneMatch(cluster.lvmConfiguration()::isTagged)) {
			draft.note(file, first.offset(), first.length(), ImportNote.Kind.LEFT_OUT,
					"volume_list has each node's own tag, so it stays on the nodes as it is; import /etc/lvm/backup too to have it generated");
			return Optional.empty();
		}
		if (files.size() < cluster.nodes().size()) {
			ImportGuess.VOLUME_LIST.addTo(draft.design());
			draft.note(file, first.offset(), first.length(), ImportNote.Kind.MISSING, "volume_list now applies to every node: add the system volume groups of the others");
		}
		return LvmSetting.parse(entries.stream().map(LvmSetting::quote).collect(Collectors.joining(",", "volume_list = [", "]")))
				.filter(a -> !tagged || !entries.isEmpty()).map(a -> new LvmSetting(VOLUME_LIST, a, first.offset(), first.length()));
	}

	/** The comment beside a setting, and a short one right above it. Longer ones, and sample values, are LVM's own manual. */
	private List<String> comments(LvmSetting setting) {
		List<String> beside = HashComments.beside(file.text(), setting.offset() + setting.length());
		if (isStock(setting)) {
			return beside;
		}
		NativeToken key = setting.assignment().key();
		String paragraph = key.gap().substring(key.gap().lastIndexOf("\n\n") + 1);
		List<String> above = HashComments.above(new NativeToken(key.offset(), paragraph, key.text()));
		Stream<String> remarks = above.size() > 2 ? Stream.empty() : above.stream().filter(line -> !line.startsWith(key.text() + " ="));
		return Stream.concat(remarks, beside.stream()).toList();
	}

	private void keepForm(Section section) {
		List<String> stock = settings.values().stream().flatMap(s -> StockSettings.nameOf(s).stream()).toList();
		Setting list = Parameters.setting(ComparedLvmConf.STOCK, (stock.isEmpty() ? Stream.of("none") : stock.stream()).map(Parameters::text).toList());
		section.getStatements().add(list);
		draft.comment(list, List.of("Only for comparing with the imported file; the nodes are not affected."));
		List<Value> spellings = settings.values().stream().filter(s -> !s.assignment().written().equals(s.value())).map(s -> Parameters.text(ComparedLvmConf.spelling(s))).toList();
		if (!spellings.isEmpty()) {
			section.getStatements().add(Parameters.setting(ComparedLvmConf.SPELLING, spellings));
		}
		EffectiveCluster cluster = draft.effective();
		if (!statements(ComparedLvmConf.write(cluster, cluster.lvmConfiguration().parameters()).text()).equals(statements(file.text()))) {
			EcoreUtil.remove(section);
			draft.whole(file.node().isPresent() ? draft.nodeOf(file) : draft.design(), LvmConf.PATH.text(), file);
		}
	}

	private static List<String> statements(String text) {
		return LvmSetting.all(text).stream().map(ComparedLvmConf::spelling).sorted().toList();
	}
}
