package org.clusterwright.formats.drbd;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.formats.NativeToken;
import org.clusterwright.formats.drbd.DrbdFileTree.Entry;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.DualPrimary;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.DrbdDialect;
import org.clusterwright.model.effective.DrbdOptions;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Imports DRBD's options: as a parameter where that generates the same words, else as an option, else as raw text. */
record OptionsToDesign(DesignDraft draft, DrbdSource source, DrbdDialect dialect) {
	private static final Pattern KEY = Pattern.compile("[a-z0-9-]+");
	/** Outside the option sections, only these parameters are named after statements of drbd.conf. */
	private static final Set<String> OF_BLOCKS = Set.of("protocol", "meta-disk", "node-id");

	/** Whether an option of the design can hold the statement. */
	static boolean isPlain(Entry entry) {
		return KEY.matcher(entry.key()).matches() && entry.value().chars().noneMatch(c -> c < ' ' || c == '"' || c == 0x7f);
	}

	/** Imports an option section into the drbd block or a resource. */
	void section(Block owner, DrbdFileTree.Section section) {
		Set<String> seen = new HashSet<>();
		List<Statement> made = new ArrayList<>();
		for (DrbdFileTree piece : section.body()) {
			if (piece instanceof Entry entry && isPlain(entry) && seen.add(entry.key())) {
				made.add(option(owner, section.name(), entry));
			} else {
				raw(Parameters.section(owner, section.name()), Optional.empty(), piece);
			}
		}
		if (!source.comments(section).isEmpty()) {
			boolean shortFormsOnly = !made.isEmpty() && Statements.section(owner, section.name()).isEmpty();
			draft.comment(shortFormsOnly ? made.get(0) : Parameters.section(owner, section.name()), source.comments(section));
		}
	}

	private Statement option(Block owner, String section, Entry entry) {
		Optional<String> typed = typed(section, Stacks.catalog(owner).spec("drbd." + section, entry.key()), entry);
		Optional<String> policy = DrbdOptions.SPLIT_BRAIN.entrySet().stream().filter(p -> p.getValue().equals(entry.key())).map(Map.Entry::getKey).findFirst();
		if (policy.flatMap(p -> Stacks.catalog(owner).spec("drbd.split-brain", p)).flatMap(s -> typed.filter(s.type()::accepts)).isPresent()) {
			return put(Parameters.section(owner, "split-brain"), policy.get(), typed, entry);
		}
		boolean isRate = dialect.key("syncer", "rate").equals(new DrbdDialect.Key(section, entry.key()));
		if (isRate && typed.filter(Stacks.catalog(owner).spec(owner, "rate").orElseThrow().type()::accepts).isPresent()) {
			return put(owner, "rate", typed, entry);
		}
		boolean shortForm = typed.isPresent() && (entry.key().equals("protocol") || entry.key().equals("usage-count"));
		return put(shortForm ? owner : Parameters.section(owner, section), entry.key(), typed, entry);
	}

	/** Imports a statement that is in no option section. */
	void entry(Block block, Entry entry) {
		put(block, entry.key(), typed("", Stacks.catalog(block).spec(block, entry.key()).filter(s -> OF_BLOCKS.contains(s.key())), entry), entry);
	}

	void raw(Block owner, Optional<String> anchor, DrbdFileTree piece) {
		draft.comment(draft.raw(owner, source.path(), anchor, DrbdSource.raw(piece)), source.comments(piece));
	}

	private Statement put(Block block, String key, Optional<String> typed, Entry entry) {
		Statement statement;
		if (typed.isPresent()) {
			statement = Parameters.setting(key, List.of(draft.value(key, typed.get(), "drbd")));
		} else {
			Option option = DesignFactory.eINSTANCE.createOption();
			option.setKey(key);
			entry.values().forEach(word -> option.getValues().add(draft.value(key, word.unquoted(), "drbd")));
			statement = option;
		}
		draft.comment(Insertions.put(block, statement), source.comments(entry));
		return statement;
	}

	private Optional<String> typed(String section, Optional<SettingSpec> spec, Entry entry) {
		return spec.flatMap(s -> DrbdUnits.exact(dialect, section, s, entry.values().stream().map(NativeToken::unquoted).toList()));
	}

	/** Replaces the two options that {@code dual-primary} stands for, and removes sections with nothing in or about them. */
	static void shorten(DesignDraft draft, Block block) {
		Optional<Setting> promoted = setting(block, "startup", "become-primary-on").filter(s -> Parameters.texts(s.getValues()).equals(List.of("both")));
		Optional<Setting> allowed = setting(block, "net", "allow-two-primaries").filter(s -> Parameters.texts(s.getValues()).equals(List.of("yes")));
		if ((promoted.isPresent() || Stacks.catalog(block).spec("drbd.startup", "become-primary-on").isEmpty()) && allowed.isPresent()) {
			DualPrimary dual = Insertions.put(block, DesignFactory.eINSTANCE.createDualPrimary());
			for (Setting setting : Stream.concat(promoted.stream(), allowed.stream()).toList()) {
				draft.comment(dual, draft.comments(setting));
				EcoreUtil.remove(setting);
			}
		}
		block.getStatements().removeIf(s -> s instanceof Section section && section.getStatements().isEmpty() && draft.comments(section).isEmpty());
	}

	private static Optional<Setting> setting(Block block, String section, String key) {
		return Statements.section(block, section).flatMap(s -> Settings.find(s, key));
	}
}
