package org.clusterwright.model.sbd;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.model.text.CibValues;

/** The variables of sbd's file that the section {@code sbd} has a parameter for, with sbd's own defaults. */
public enum SbdVariable {
	SBD_DEVICE("devices", ""),
	SBD_WATCHDOG_DEV("watchdog", "/dev/watchdog"),
	SBD_WATCHDOG_TIMEOUT("timeout", "5"),
	SBD_DELAY_START("delay-start", "no"),
	SBD_STARTMODE("start-mode", "always"),
	SBD_PACEMAKER("watch-pacemaker", "yes"),
	SBD_TIMEOUT_ACTION("timeout-action", "flush,reboot");

	private static final Pattern LINE = Pattern.compile("(?m)^\\h*+(SBD_\\w++)\\h*+=(.*+)");

	/** A line of the file. The value has no quotes. */
	public record Assignment(String name, String value, int offset, int length) {
	}

	private final String key;
	private final String byDefault;

	SbdVariable(String key, String byDefault) {
		this.key = key;
		this.byDefault = byDefault;
	}

	/** The last assignment of each variable, of these and of others. */
	public static Map<String, Assignment> read(String file) {
		Map<String, Assignment> found = new LinkedHashMap<>();
		LINE.matcher(file).results().forEach(line -> found.put(line.group(1), new Assignment(line.group(1),
				line.group(2).replaceAll("\\h#.*|[\"']", "").strip(), line.start(1), line.end() - line.start(1))));
		return found;
	}

	public static Optional<SbdVariable> named(String name) {
		return Stream.of(values()).filter(variable -> variable.name().equals(name)).findFirst();
	}

	/** Of a list as sbd or its fence agents take it. */
	public static List<String> disks(String list) {
		return Stream.of(list.split("[,;]")).map(String::strip).filter(disk -> !disk.isEmpty()).distinct().toList();
	}

	/** Its name in a design. */
	public String key() {
		return key;
	}

	public String byDefault() {
		return byDefault;
	}

	public String in(Map<String, Assignment> file) {
		return plain(file.containsKey(name()) ? file.get(name()).value() : "");
	}

	/** One spelling for all that mean the same. The patch of the file has these rules in awk. */
	public String plain(String value) {
		String text = value.replaceAll("\\h|;$", "");
		if ((this == SBD_DELAY_START || this == SBD_PACEMAKER) && CibValues.isFlag(text)) {
			return CibValues.isFalse(text) ? "no" : "yes";
		}
		return text.isEmpty() ? byDefault : text.replaceFirst("^([0-9]++)s$", "$1");
	}
}
