package org.clusterwright.core.status;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.clusterwright.formats.xml.XmlParser;

/** The tags of XML that a host sent, one behind the other. What is around them does not matter, be it a complaint of the program or nothing at all; nothing is ever resolved or loaded. */
final class Tags {
	/** A tag; {@code depth} is the number of those around it. */
	record Tag(String name, Map<String, String> attributes, int depth) {
		String get(String attribute) {
			return attributes.getOrDefault(attribute, "");
		}

		boolean is(String attribute) {
			return get(attribute).equals("true") || get(attribute).equals("1");
		}
	}

	private static final Pattern TAG = Pattern.compile("<(/?)([A-Za-z_][\\w.-]{0,99})((?:\\s+[\\w:.-]{1,99}\\s*=\\s*\"[^\"<]{0,9999}\")*+)\\s*(/?)>");
	private static final Pattern ATTRIBUTE = Pattern.compile("([\\w:.-]+)\\s*=\\s*\"([^\"]*)\"");

	private Tags() {
	}

	static List<Tag> of(String text) {
		List<Tag> tags = new ArrayList<>();
		int depth = 0;
		for (Matcher tag = TAG.matcher(text); tag.find();) {
			if (!tag.group(1).isEmpty()) {
				depth = Math.max(0, depth - 1);
				continue;
			}
			Map<String, String> attributes = new HashMap<>();
			for (Matcher attribute = ATTRIBUTE.matcher(tag.group(3)); attribute.find();) {
				attributes.put(attribute.group(1), XmlParser.value(attribute.group(2)));
			}
			tags.add(new Tag(tag.group(2), attributes, depth));
			depth += tag.group(4).isEmpty() ? 1 : 0;
		}
		return tags;
	}
}
