package org.clusterwright.model.stack.linux;

import java.util.Optional;
import java.util.regex.Pattern;

import org.clusterwright.model.design.Raw;

/** Finds what root might run because of lines that were added to a generated file, which may be a unit or a hook. */
public final class AddedCommands {
	/** The head of a section, or a setting whose value is a quantity, an address or a switch. */
	private static final Pattern HARMLESS = Pattern.compile("(?i)\\[[\\w.-]+]"
			+ "|(?!exec|user|group)[\\w.-]+ ?= ?(?:[0-9][0-9.]*[a-z]{0,3}|yes|no|on|off|true|false)");
	/** The generated files that run nothing, or whose commands {@link RootCommands} knows. Any other may run some. */
	private static final Pattern UNDERSTOOD = Pattern.compile("/etc/(?:hosts|nftables\\.conf|sysctl\\.conf"
			+ "|(?:firewalld|sysconfig|modprobe\\.d|udev/rules\\.d)/.*)");

	private AddedCommands() {
	}

	public static Optional<String> first(Raw raw) {
		String path = raw.getPath();
		if (!OwnFiles.accepts(path) && UNDERSTOOD.matcher(path).matches()) {
			return RootCommands.first(path, raw.getText());
		}
		boolean isHarmless = raw.getText().lines().map(String::strip)
				.allMatch(line -> line.isEmpty() || line.matches("#(?!include).*") || HARMLESS.matcher(line).matches());
		return isHarmless ? Optional.empty() : OwnFiles.rootCommand(raw);
	}
}
