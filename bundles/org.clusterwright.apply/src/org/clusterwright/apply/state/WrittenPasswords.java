package org.clusterwright.apply.state;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.design.CibClause;
import org.clusterwright.model.design.CibPair;
import org.clusterwright.model.design.ConfigEntry;
import org.clusterwright.model.design.Drbd;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.Heuristic;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.Repository;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.TextValue;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.netplan.NetplanDevice;
import org.clusterwright.model.secrets.PasswordFinder;
import org.clusterwright.model.secrets.PasswordFinder.Found;
import org.clusterwright.model.secrets.StandIns;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.nodemodel.ILeafNode;
import org.eclipse.xtext.nodemodel.util.NodeModelUtils;

/** The passwords that a design writes out, and its text with {@link StandIns} for them. Lines keep their numbers. */
public final class WrittenPasswords {
	private final List<String> values = new ArrayList<>();
	private final Set<String> names = new HashSet<>();
	private final StringBuilder masked = new StringBuilder();
	private final Map<ILeafNode, String> maskedWords = new IdentityHashMap<>();

	public WrittenPasswords(ParsedDesign design) {
		design.root().ifPresent(root -> {
			names.addAll(Secrets.usedIn(root).keySet());
			NodeModelUtils.getNode(root).getRootNode().getLeafNodes()
					.forEach(leaf -> masked.append(maskedWords.computeIfAbsent(leaf, this::mask)));
		});
	}

	public List<String> values() {
		return List.copyOf(values);
	}

	public String maskedText() {
		return masked.toString();
	}

	/** A word of the design as {@link #maskedText} has it. */
	public String masked(ILeafNode word) {
		return maskedWords.get(word);
	}

	private String mask(ILeafNode leaf) {
		String token = leaf.getText();
		if (leaf.isHidden()) {
			return token.isBlank() ? token : maskComment(token);
		}
		EObject element = NodeModelUtils.findActualSemanticObjectFor(leaf);
		Unquoted word = Unquoted.of(token);
		// A design that is read for another stack has lost the value that names its own.
		if (element instanceof TextValue && element.eContainer() != null) {
			String key = parameter(element.eContainer());
			if (key.equals("key") && element.eContainer().eContainer() instanceof Repository) {
				return token; // It is public, and its Base64 may look like NAME=VALUE.
			}
			if (!word.text.isEmpty() && (Secrets.isPassword(key, word.text) || isCorosyncKey(element.eContainer()))) {
				values.add(word.text);
				return "secret " + name(StandIns.PREFIX, path(element)) + token.replaceAll("[^\r\n]", "");
			}
			return maskParts(token, word, element, PasswordFinder.inValue(key, word.text));
		}
		if (word.text.equals(token)) {
			return token;
		}
		return maskParts(token, word, element, element instanceof Raw raw
				? PasswordFinder.inFile(String.valueOf(raw.getPath()), word.text)
				: element instanceof Heuristic ? PasswordFinder.inCommands(word.text) : List.of());
	}

	/** Comments reach no node, so they need no stand-ins. */
	private static String maskComment(String comment) {
		String text = comment.substring(0, comment.length() - (comment.endsWith("*/") ? 2 : 0));
		return PasswordFinder.replaced(comment, PasswordFinder.inComment(text), _ -> "\u2026");
	}

	private String maskParts(String token, Unquoted word, EObject element, List<Found> passwords) {
		StringBuilder result = new StringBuilder();
		int done = 0;
		for (Found found : passwords) {
			values.add(word.text.substring(found.start(), found.end()));
			String before = word.text.substring(0, found.start());
			String section = before.lines().map(String::strip).filter(line -> line.matches("\\[[\\w. -]+]"))
					.reduce("", (_, last) -> last + ".");
			// No plain value of YAML begins with @. Whole files are not parsed.
			boolean needsQuotes = element instanceof Raw raw && before.endsWith(": ")
					&& !"file".equals(raw.getAnchor())
					&& String.valueOf(raw.getPath()).startsWith(NetplanDevice.DIRECTORY);
			String quote = !needsQuotes ? "" : token.startsWith("\"") ? "\\\"" : "\"";
			String name = name(StandIns.IN_TEXT, path(element) + "." + section + found.name());
			result.append(token, done, word.offsets[found.start()]).append(quote + Secrets.placeholder(name) + quote);
			done = word.offsets[found.end()];
		}
		return result.append(token, done, token.length()).toString();
	}

	/** A pair of the CIB can also be written with its name and value apart. */
	private static String parameter(EObject statement) {
		return !key(statement).equals("value") || statement instanceof CibPair ? key(statement)
				: statement.eContainer().eContents().stream()
				.filter(other -> key(other).equals("name")).map(WrittenPasswords::firstValue).findFirst()
				.orElse(firstValue(statement.eContainer()));
	}

	private static boolean isCorosyncKey(EObject statement) {
		return key(statement).equals("key") && path(statement).endsWith("totem.key");
	}

	private static String key(EObject element) {
		return Objects.toString(switch (element) {
			case Setting setting -> setting.getKey();
			case Option option -> option.getKey();
			case ConfigEntry entry -> entry.getKey();
			case CibPair pair -> pair.getKey();
			case CibClause clause -> clause.getLabel();
			case Raw raw -> raw.getPath();
			case FenceCall call -> call.getDevice() == null ? null : call.getDevice().getName();
			case Named named -> named.getName();
			default -> null;
		}, "");
	}

	private static String firstValue(EObject element) {
		return element instanceof ConfigEntry entry && !entry.getValues().isEmpty()
				? Settings.text(entry.getValues().getFirst()) : "";
	}

	/** The names of the element's owners and its own, such as pdu1.password. */
	private static String path(EObject element) {
		List<String> parts = new ArrayList<>();
		for (EObject at = element; at.eContainer() != null; at = at.eContainer()) {
			boolean hasId = at != element && at != element.eContainer() && !firstValue(at).isEmpty();
			parts.addFirst(hasId ? firstValue(at) : at instanceof Drbd ? "drbd" : key(at));
		}
		parts.removeIf(String::isEmpty);
		return String.join(".", parts);
	}

	private String name(String prefix, String path) {
		String plain = prefix + path.replaceAll("[^\\w-]+", ".").replaceFirst("^\\.", "");
		String name = plain;
		for (int number = 2; !names.add(name); number++) {
			name = plain + "-" + number;
		}
		return name;
	}

	/** A token's text without quotes and escapes, and where each of its characters, and its end, is in the token. */
	private record Unquoted(String text, int[] offsets) {
		static Unquoted of(String token) {
			int quote = token.startsWith("'''") ? 3 : token.startsWith("\"") ? 1 : 0;
			StringBuilder text = new StringBuilder();
			int[] offsets = new int[token.length() + 1];
			int at = quote;
			while (at < token.length() - quote) {
				offsets[text.length()] = at;
				char next = token.charAt(at++);
				if (quote == 1 && next == '\\') {
					next = token.charAt(at++);
					int control = "nrt".indexOf(next);
					next = control < 0 ? next : "\n\r\t".charAt(control);
				}
				text.append(next);
			}
			offsets[text.length()] = at;
			return new Unquoted(text.toString(), offsets);
		}
	}
}
