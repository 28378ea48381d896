package org.clusterwright.core.runbook.pacemaker;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.model.config.ConfigElement;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.secrets.PasswordFinder;
import org.clusterwright.model.text.ShellQuote;
import org.clusterwright.model.text.XmlEscape;

/** Values of the CIB as shell words. Passwords are replaced, since a command line is visible to every user of a node. */
final class CibWords {
	static final String NO_PASSWORD = "CHANGE-ME";

	private CibWords() {
	}

	static String word(ConfigElement element, String attribute) {
		String value = element.value(attribute).orElse("");
		// Typed as they are, a tab would complete and a line break would split the command.
		return value.matches("[^\t\r\n]*") ? quote(value) : ShellQuote.oneLine(value);
	}

	static boolean isPassword(ConfigElement pair) {
		return pair.tag().equals("nvpair") && (PasswordFinder.holds(pair.value("name").orElse(""), pair.value("value").orElse("")) || !Secrets.namesIn(pair.value("value").orElse("")).isEmpty());
	}

	/** {@code " name=value"}. */
	static String pair(ConfigElement pair) {
		return " " + word(pair, "name") + "=" + (isPassword(pair) ? NO_PASSWORD : word(pair, "value"));
	}

	/** The pairs of a resource's attribute set after a keyword; empty if there are none. */
	static String pairs(String keyword, ConfigElement resource, String set) {
		String pairs = resource.children(set).stream().flatMap(s -> s.children().stream()).map(CibWords::pair).collect(Collectors.joining());
		return pairs.isEmpty() ? "" : keyword + pairs;
	}

	static String operations(ConfigElement primitive) {
		StringBuilder words = new StringBuilder();
		primitive.all().filter(e -> e.tag().equals("op")).forEach(op -> {
			words.append(" op ").append(word(op, "name"));
			op.attributes().keySet().stream().filter(k -> !k.equals("id") && !k.equals("name")).forEach(k -> words.append(' ').append(quote(k)).append('=').append(word(op, k)));
		});
		return words.toString();
	}

	static String agent(ConfigElement primitive) {
		return quote(Stream.of("class", "provider", "type").flatMap(k -> primitive.value(k).stream()).collect(Collectors.joining(":")));
	}

	static List<ConfigElement> members(ConfigElement resource) {
		return resource.children().stream().filter(c -> c.tag().equals("primitive") || c.tag().equals("group")).toList();
	}

	static String memberIds(ConfigElement resource) {
		return members(resource).stream().map(m -> quote(m.id())).collect(Collectors.joining(" "));
	}

	static String xml(ConfigElement element) {
		StringBuilder xml = new StringBuilder("<" + element.tag());
		element.attributes().forEach((key, value) -> xml.append(' ').append(key).append("=\"")
				.append(key.equals("value") && isPassword(element) ? NO_PASSWORD
						: XmlEscape.MINIMAL.escape(value.value())).append('"'));
		return xml + (element.children().isEmpty() ? "/>" : element.children().stream().map(CibWords::xml).collect(Collectors.joining("", ">", "</" + element.tag() + ">")));
	}
}
