package org.clusterwright.apply.step;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.TargetChecks;
import org.clusterwright.model.values.Size;

/** Shell commands and wording that the layers of storage share. */
public final class ShellLines {
	/** The answer before a script that partitions a disk, or takes it into an array. */
	private static final Pattern ANSWER_FOR_DISK = Pattern.compile("echo yes \\| (?=sh '?steps/(?:2[012]|90)-)");
	private static final Pattern NAMED_DISK = Pattern.compile("(?<=echo yes \\| )(sh '?steps/20-\\S+) /dev/\\S+");

	private ShellLines() {
	}

	public static String script(String step, Collection<String> operands) {
		return "sh " + ShellWords.quote("steps/" + step)
				+ operands.stream().map(operand -> " " + ShellWords.quote(operand)).collect(Collectors.joining());
	}

	/** A step script that asks once before it writes. It has checked by then that its devices are blank. */
	public static String confirmed(String step, String... operands) {
		return "echo yes | " + script(step, List.of(operands));
	}

	/** For a procedure. No plan has seen its nodes' disks, so a person confirms the one that a script takes. */
	static String askingForDisks(String commands) {
		return ANSWER_FOR_DISK.matcher(NAMED_DISK.matcher(commands).replaceAll("$1")).replaceAll("");
	}

	/** Defines {@code is_readable DEVICE} in one line, since a plan shows and runs each line by itself. */
	public static String defineIsReadable() {
		return TargetChecks.READABLE.lines().filter(line -> !line.startsWith("#")).map(String::strip)
				.collect(Collectors.joining(" "));
	}

	/** A test that there is nothing but directories at the path. It fails if they cannot be read. */
	public static String hasNoFiles(String path, boolean looksIntoMounts) {
		return "! LC_ALL=C find " + ShellWords.quote(path + "/") + (looksIntoMounts ? "" : " -xdev")
				+ " ! -type d -print -quit 2>&1 | grep -qv ': No such file or directory$'";
	}

	/** Fails with the message unless the test succeeds. */
	public static String require(String test, String message) {
		return test + " || { echo " + ShellWords.quote(message) + " >&2; exit 1; }";
	}

	public static List<String> onlyIf(String test, List<String> commands) {
		List<String> lines = new ArrayList<>(List.of("if " + test + "; then"));
		commands.forEach(command -> lines.add("  " + command));
		lines.add("fi");
		return lines;
	}

	/** Turns a title such as "Grow the volume" into "growing the volume". */
	public static String asPhrase(String title) {
		String[] parts = title.split(" ", 2);
		return (parts[0].equals("Put") ? "putt" : parts[0].toLowerCase(Locale.ROOT).replaceFirst("e$", "")) + "ing "
				+ parts[1];
	}

	/** For people, with at most two decimals. */
	public static String size(long bytes) {
		long unit = bytes >= Size.GIB ? Size.GIB : Size.MIB;
		return BigDecimal.valueOf(bytes).divide(BigDecimal.valueOf(unit), 2, RoundingMode.HALF_UP).stripTrailingZeros()
				.toPlainString() + (unit == Size.GIB ? " GiB" : " MiB");
	}
}
