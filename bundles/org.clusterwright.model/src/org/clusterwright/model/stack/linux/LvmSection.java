package org.clusterwright.model.stack.linux;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

import org.clusterwright.model.catalog.Catalog;
import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.LvmConfiguration.Parameter;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;

/** The design's lvm section as settings of lvm.conf. */
public record LvmSection(Catalog catalog, Optional<Section> design) {
	private record Word(String path, boolean number, boolean list) {
	}

	public static final String VOLUME_LIST = "activation/volume_list";
	private static final String STRING = "\"(?:[^\"\\\\]++|\\\\.)*+\"";
	/** Option values that go into the file as they are: a number, or a list or string in LVM's own syntax. */
	private static final Pattern BARE = Pattern.compile("-?[0-9]{1,18}(?:\\.[0-9]+)?|" + STRING + "|\\[(?:[ ,0-9.-]++|" + STRING + ")*+\\]");
	private static final Map<String, Word> WORDS = words();

	public LvmSection(EffectiveCluster cluster) {
		this(cluster.catalog(), Statements.section(cluster.design(), "lvm"));
	}

	/** Where a parameter is in lvm.conf, if the stack has it. */
	public Optional<String> path(String key) {
		return catalog.spec("lvm", key).map(s -> WORDS.get(key)).map(Word::path);
	}

	/** Adds the settings that are not in the list yet. */
	public void addTo(List<Parameter> parameters) {
		design.ifPresent(s -> addWritten(s, parameters));
	}

	/** A value, with yes and no as 1 and 0. */
	public Optional<Effective<String>> number(String key) {
		return design.flatMap(s -> Settings.text(s, key)).map(v -> v.map(LvmSection::number0));
	}

	private static String number0(String text) {
		return switch (text) {
			case "yes", "on", "true" -> "1";
			case "no", "off", "false" -> "0";
			default -> text;
		};
	}

	private void addWritten(Block block, List<Parameter> parameters) {
		WORDS.forEach((key, word) -> {
			if (path(key).isPresent() && parameters.stream().noneMatch(p -> p.path().equals(word.path))) {
				List<Effective<String>> values = Settings.list(block, key);
				if (!values.isEmpty()) {
					List<String> texts = values.stream().map(Effective::value).map(v -> word.number ? number0(v) : v).toList();
					parameters.add(new Parameter(word.path, word.number, word.list, new Effective<>(texts, values.get(0).origin())));
				}
			}
		});
		for (Option option : Statements.all(block, Option.class)) {
			List<String> values = option.getValues().stream().map(Settings::text).toList();
			if (option.getKey() != null && !values.isEmpty() && parameters.stream().noneMatch(p -> p.path().equals(option.getKey()))) {
				boolean number = values.stream().allMatch(v -> BARE.matcher(v).matches());
				parameters.add(new Parameter(option.getKey(), number, values.size() > 1, Effective.set(values, option, DesignPackage.Literals.OPTION__VALUES)));
			}
		}
	}

	private static Map<String, Word> words() {
		Map<String, Word> words = new LinkedHashMap<>();
		words.put("filter", new Word("devices/filter", false, true));
		words.put("locking-type", new Word("global/locking_type", true, false));
		words.put("fallback-to-local-locking", new Word("global/fallback_to_local_locking", true, false));
		words.put("fallback-to-clustered-locking", new Word("global/fallback_to_clustered_locking", true, false));
		words.put("wait-for-locks", new Word("global/wait_for_locks", true, false));
		words.put("locking-dir", new Word("global/locking_dir", false, false));
		words.put("scan", new Word("devices/scan", false, true));
		words.put("preferred-names", new Word("devices/preferred_names", false, true));
		words.put("write-cache-state", new Word("devices/write_cache_state", true, false));
		words.put("md-component-detection", new Word("devices/md_component_detection", true, false));
		words.put("ignore-suspended-devices", new Word("devices/ignore_suspended_devices", true, false));
		words.put("volume-list", new Word(VOLUME_LIST, false, true));
		words.put("log-level", new Word("log/level", true, false));
		words.put("log-syslog", new Word("log/syslog", true, false));
		words.put("log-file", new Word("log/file", false, false));
		words.put("backup", new Word("backup/backup", true, false));
		words.put("archive", new Word("backup/archive", true, false));
		words.put("retain-days", new Word("backup/retain_days", true, false));
		words.put("global-filter", new Word("devices/global_filter", false, true));
		words.put("use-devicesfile", new Word("devices/use_devicesfile", true, false));
		words.put("use-lvmlockd", new Word("global/use_lvmlockd", true, false));
		words.put("system-id-source", new Word("global/system_id_source", false, false));
		return words;
	}
}
