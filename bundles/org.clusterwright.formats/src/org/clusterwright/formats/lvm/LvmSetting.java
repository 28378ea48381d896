package org.clusterwright.formats.lvm;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.formats.ReadResult;
import org.clusterwright.formats.lvm.LvmTree.Assignment;
import org.clusterwright.model.catalog.SettingSpec;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.edit.Parameters;
import org.clusterwright.model.effective.EffectiveCluster;

/** A setting of an lvm.conf, or of the patch for it, with its place there. {@code path} is like devices/filter. */
record LvmSetting(String path, Assignment assignment, int offset, int length) {
	private static final String STRING = "\"((?:[^\"\\\\\\n]++|\\\\.)*+)\"";
	private static final Pattern WANT = Pattern.compile("(?m)^[ \\t]*+want\\( *+" + STRING + ", *+" + STRING + "(?:, *+" + STRING + ")? *+\\)");
	private static final Pattern PATH = Pattern.compile("[a-z0-9_]+/[a-z0-9_]+");
	private static final int LONGEST_PATH = 200;

	static boolean isPatch(String text) {
		return WANT.matcher(text).find();
	}

	/** The settings by path. Of two with the same path, EL6's LVM uses the first. */
	static Map<String, LvmSetting> in(String text) {
		Map<String, LvmSetting> found = new LinkedHashMap<>();
		all(text).forEach(s -> found.putIfAbsent(s.path, s));
		return found;
	}

	static List<LvmSetting> all(String text) {
		if (isPatch(text)) {
			return WANT.matcher(text).results()
					.flatMap(m -> parse("key = " + m.group(2).replaceAll("\\\\([\\\\\"])", "$1")).map(a -> new LvmSetting(m.group(1), a, m.start(), m.end() - m.start())).stream()).toList();
		}
		return new LvmParser().read(text).tree().stream().flatMap(piece -> below("", piece)).toList();
	}

	private static Stream<LvmSetting> below(String path, LvmTree piece) {
		return switch (piece) {
			case Assignment a when path.length() < LONGEST_PATH -> Stream.of(new LvmSetting(path + a.key().text(), a, a.key().offset(), a.end() - a.key().offset()));
			case LvmTree.Group g when g.name().text().length() < LONGEST_PATH -> g.body().stream().flatMap(inner -> below(path + g.name().text() + "/", inner));
			default -> Stream.empty();
		};
	}

	/** Absent unless the text is exactly one assignment. */
	static Optional<Assignment> parse(String text) {
		ReadResult<LvmTree> read = new LvmParser().read(text);
		return read.errors().isEmpty() && read.tree().size() == 2 && read.tree().get(0) instanceof Assignment a ? Optional.of(a) : Optional.empty();
	}

	/** A string for lvm.conf or awk: both know these two escapes. */
	static String quote(String text) {
		return "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
	}

	String value() {
		return assignment.canonical();
	}

	/** Whether the patch can set it. */
	boolean fitsDesign() {
		return PATH.matcher(path).matches() && value().chars().noneMatch(Character::isISOControl);
	}

	/** A parameter where the language has one that takes the value, otherwise an option. */
	Statement statement(EffectiveCluster cluster) {
		List<String> values = assignment.values();
		for (SettingSpec spec : cluster.catalog().named(LvmConf.SECTION)) {
			if (cluster.lvmConfiguration().path(spec.key()).equals(Optional.of(path)) && !values.isEmpty() && (spec.list() || values.size() == 1)) {
				boolean flag = spec.type() instanceof ValueType.Flag;
				return Parameters.setting(spec.key(), values.stream().map(v -> flag ? Map.of("0", "no", "1", "yes").getOrDefault(v, v) : v).map(Parameters::text).toList());
			}
		}
		Option option = DesignFactory.eINSTANCE.createOption();
		option.setKey(path);
		// Plain values would not tell a short list from a string, or a string from a number.
		boolean plain = assignment.isList() == (values.size() != 1) && !values.isEmpty() && values.stream().noneMatch(v -> v.matches("[-0-9\\[\"].*"));
		Parameters.set(option.getValues(), plain ? values : List.of(value()));
		return option;
	}
}
