package org.clusterwright.tests.imports;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;

/** What a native file says, apart from its looks: every value by its path. Reads with parsers of its own, not with ours. */
final class Meaning {
	private Meaning() {
	}

	/** Attributes, texts and empty elements; the order of elements with different names does not count. */
	static Map<String, String> ofXml(String text) {
		try {
			Map<String, String> found = new TreeMap<>();
			Element root = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(new InputSource(new StringReader(text))).getDocumentElement();
			walk(root, root.getTagName(), found);
			return found;
		} catch (SAXException | IOException | ParserConfigurationException e) {
			throw new AssertionError(text, e);
		}
	}

	/** The same for what a design takes of a CIB: not its status, nor what Pacemaker and operators have left in it. */
	static Map<String, String> ofDesignedCib(String text) {
		String names = "dc-version|cluster-infrastructure|have-watchdog|last-lrm-refresh"
				+ (text.contains("dc-version") ? "|standby|maintenance|maintenance-mode|is-managed|stop-all-resources" : "");
		return ofXml(text.replaceAll("(?s)<status>.*</status>", "<status/>")
				.replaceAll("(?s)<rsc_location [^>]*id=\"cli-(?:ban|prefer)-[^>]*?(?:/>|>.*?</rsc_location>)", "")
				.replaceAll("<nvpair [^>]*name=\"(?:" + names + ")\"[^>]*/>", "<gone/>")
				.replaceAll("<(\\w+) [^>]*>(?:\\s*<gone/>)+\\s*</\\1>|<gone/>", ""));
	}

	private static void walk(Element element, String path, Map<String, String> found) {
		for (int i = 0; i < element.getAttributes().getLength(); i++) {
			found.put(path + "@" + element.getAttributes().item(i).getNodeName(), element.getAttributes().item(i).getNodeValue());
		}
		Map<String, Integer> count = new HashMap<>();
		StringBuilder own = new StringBuilder();
		for (Node child = element.getFirstChild(); child != null; child = child.getNextSibling()) {
			if (child instanceof Element inner) {
				walk(inner, path + "/" + inner.getTagName() + "[" + count.merge(inner.getTagName(), 1, Integer::sum) + "]", found);
			} else if (child.getNodeType() != Node.COMMENT_NODE) {
				own.append(child.getNodeValue());
			}
		}
		if (!own.toString().isBlank() || count.isEmpty() && element.getAttributes().getLength() == 0) {
			found.put(path, own.toString().strip().replaceAll("\\s+", " "));
		}
	}

	/** The statements of a DRBD file or an lvm.conf word for word, each with its sections, sorted. {@code end} ends a statement. */
	static List<String> ofSections(String text, String end) {
		List<String> found = new ArrayList<>();
		List<String> path = new ArrayList<>();
		List<String> words = new ArrayList<>();
		Matcher token = Pattern.compile("#.*|\\bskip\\b[^{]*\\{(?:[^{}]++|\\{[^}]*\\})*\\}|(\"[^\"]*\"|\\[[^\\]]*\\]|[{}" + end + "]|[^\\s{};=\"#]+)").matcher(text);
		for (String word : token.results().map(m -> m.group(1)).filter(Objects::nonNull).toList()) {
			if (!List.of("{", "}", end).contains(word)) {
				words.add(word.replaceAll("^\"|\"$", ""));
				continue;
			}
			if (word.equals("{")) {
				path.add(String.join(" ", words));
			} else if (!words.isEmpty()) {
				found.add(path + " " + words);
			}
			if (word.equals("}")) {
				path.removeLast();
			}
			words.clear();
		}
		return found.stream().sorted().toList();
	}
}
