package org.clusterwright.formats.lvm;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterwright.formats.NativeToken;
import org.clusterwright.formats.imports.TableLine;
import org.clusterwright.model.values.Size;

/** A call of vgcreate or lvcreate in a step, with its options as parameters of the design. Options that have no parameter keep their dashes. */
record LvmCommand(TableLine line, Map<String, String> settings, List<String> operands) {
	private static final String NAME = "-n";
	private static final String SIZE = "size";
	private static final Map<String, Map<String, String>> KEYS = Map.of(
			"vgcreate", Map.of("-c", FoundGroup.CLUSTERED, "--dataalignment", "data-alignment",
					"-s", "extent-size", "-l", "max-volumes", "-p", "max-physical-volumes", "--alloc", "allocation"),
			"lvcreate", Map.of("-L", SIZE, "-l", SIZE, "-i", "stripes", "-I", "stripe-size", "-C", "contiguous", "-p", "permission"));
	/** What the steps add by themselves. */
	private static final Set<String> DERIVED = Set.of("-an", "-Zn", "-asy", "--config=global/use_lvmlockd=0");
	private static final Pattern AMOUNT = Pattern.compile("(?i)([0-9]{1,15})([bskmgt]?)");
	private static final Pattern VALID_SIZE = Pattern.compile("(?:[1-9][0-9]?|100)%(?:VG|FREE)|[1-9][0-9]*(?:[KMGT]i)?B");

	/** The groups that a step creates. */
	static List<FoundGroup> groups(String text) {
		Map<String, FoundGroup> groups = new LinkedHashMap<>();
		TableLine.records(text).filter(line -> line.source().contains("create ")).flatMap(line -> of(line).stream()).forEach(command -> {
			String group = command.operands.get(0);
			if (command.createsGroup()) {
				groups.put(group, new FoundGroup(command.token(group), 0, command.operands.stream().skip(1).toList(), command.settings, new ArrayList<>()));
			} else if (groups.containsKey(group)) {
				command.volume().ifPresent(groups.get(group).volumes()::add);
			}
		});
		return List.copyOf(groups.values());
	}

	static Optional<LvmCommand> of(TableLine line) {
		Deque<String> words = new ArrayDeque<>(new TableLine(0, line.source().replaceFirst("--addtag \"\\$\\([^\"]*\"", "")).words());
		Map<String, String> keys = KEYS.get(words.pop());
		words.removeAll(DERIVED);
		Map<String, String> settings = new LinkedHashMap<>();
		if (words.remove("--shared")) {
			settings.put(FoundGroup.CLUSTERED, "yes");
		} else if (words.remove("--setautoactivation=n")) {
			settings.put(FoundGroup.CLUSTERED, "no");
		}
		while (keys != null && words.size() > 2 && words.peek().startsWith("-")) {
			String option = words.pop();
			boolean bare = words.peek().startsWith("-") || words.stream().skip(1).allMatch(w -> w.startsWith("/"));
			settings.put(keys.getOrDefault(option, option), bare ? "" : value(option, words.pop()));
		}
		return keys != null && !words.isEmpty() && MetadataReader.NAME.matcher(words.peek()).matches() ? Optional.of(new LvmCommand(line, settings, List.copyOf(words)))
				: Optional.empty();
	}

	private static String value(String option, String word) {
		return switch (option) {
			case "-c", "-C" -> Map.of("y", "yes", "n", "no").getOrDefault(word, word);
			case "-L", "-s" -> size(word, "m");
			case "-I", "--dataalignment" -> size(word, "k");
			case "-l" -> word.matches("(?i)[0-9]+(%[a-z]+)?") ? word.toUpperCase(Locale.ROOT) : "";
			default -> word;
		};
	}

	/** Empty for what is no size. */
	private static String size(String word, String usualUnit) {
		Matcher amount = AMOUNT.matcher(word);
		if (!amount.matches()) {
			return "";
		}
		String unit = amount.group(2).isEmpty() ? usualUnit : amount.group(2).toLowerCase(Locale.ROOT);
		long factor = unit.equals("s") ? 512 : 1L << 10 * "bkmgt".indexOf(unit);
		long count = Long.parseLong(amount.group(1));
		return count > Long.MAX_VALUE / factor ? "" : Size.ofBytes(count * factor).text();
	}

	boolean createsGroup() {
		return line.words().get(0).equals("vgcreate");
	}

	/** Absent without a valid name and size. */
	Optional<FoundGroup.Volume> volume() {
		Map<String, String> others = new LinkedHashMap<>(settings);
		others.keySet().removeAll(List.of(NAME, SIZE, "--type"));
		return Optional.ofNullable(settings.get(NAME)).filter(n -> MetadataReader.NAME.matcher(n).matches() && VALID_SIZE.matcher(settings.getOrDefault(SIZE, "")).matches())
				.map(name -> new FoundGroup.Volume(token(name), settings.get(SIZE), others, Optional.ofNullable(settings.get("--type"))));
	}

	private NativeToken token(String name) {
		return new NativeToken(line.offset() + Math.max(0, line.source().lastIndexOf(name)), "", name);
	}
}
