package org.clusterwright.model.catalog;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A host on the way to a node, or the node itself: {@code user@host:port}.
 *
 * @param host an address, a name in DNS, or an entry of the SSH configuration
 */
public record SshHop(String user, String host, Optional<Integer> port) {
	/** The node's parameter that lists them. */
	public static final String KEY = "ssh";

	private static final Pattern FORM = Pattern
			.compile("(\\w[\\w.@-]*)@(?:(\\w[\\w.-]*)|\\[([0-9A-Fa-f:.]+)])(?::([1-9][0-9]{0,4}))?");

	public static SettingSpec setting() {
		return SettingSpec.of(KEY, new ValueType.Form(FORM.pattern(), "user@host, with an optional :PORT"),
				"How to log in to the node, after any jump hosts. The node's entry in your SSH configuration comes "
						+ "first. The default is root at its address on the cluster network.",
				"Clusterwright").many();
	}

	public static Optional<SshHop> parse(String text) {
		Matcher parts = FORM.matcher(text);
		return !parts.matches() ? Optional.empty() : Optional.of(new SshHop(parts.group(1),
				parts.group(parts.group(2) == null ? 3 : 2),
				Optional.ofNullable(parts.group(4)).map(Integer::valueOf)));
	}

	@Override
	public String toString() {
		return user + "@" + (host.contains(":") ? "[" + host + "]" : host)
				+ port.map(number -> ":" + number).orElse("");
	}
}
