package org.clusterwright.apply.review;

import java.util.ArrayList;
import java.util.List;

/**
 * A part of a configuration, reduced to what is compared and shown. It holds no passwords.
 *
 * @param label what the user calls it, beginning with its kind: "node one", "token"
 * @param value empty unless it is a {@link Form#VALUE} or a {@link Form#TEXT}
 * @param defaultValue what holds without the value; empty if that is unknown
 */
record ConfigurationOutline(Form form, String label, String value, List<ConfigurationOutline> parts,
		String defaultValue) {
	enum Form {
		VALUE,
		/** A value that is too long to be shown, or may hold what nobody should see. */
		TEXT,
		/** Something that is added and removed as a whole. */
		ELEMENT,
		/** An element whose place among the others matters. */
		MEMBER,
		/** Only holds its parts, so a new one reads like a changed one. */
		SECTION
	}

	ConfigurationOutline(Form form, String label, String value, List<ConfigurationOutline> parts) {
		this(form, label, value, parts, "");
	}

	static ConfigurationOutline value(String label, String value) {
		return new ConfigurationOutline(value.contains("\n") ? Form.TEXT : Form.VALUE, label, value, List.of());
	}

	/** Sections of the same name become one. */
	static ConfigurationOutline of(Form form, String label, List<ConfigurationOutline> parts) {
		List<ConfigurationOutline> merged = new ArrayList<>();
		for (ConfigurationOutline part : parts) {
			int same = part.form != Form.SECTION ? -1 : merged.stream()
					.map(other -> other.form == Form.SECTION && other.label.equals(part.label)).toList().indexOf(true);
			if (same < 0) {
				merged.add(part);
			} else {
				List<ConfigurationOutline> both = new ArrayList<>(merged.get(same).parts);
				both.addAll(part.parts);
				merged.set(same, of(Form.SECTION, part.label, both));
			}
		}
		return new ConfigurationOutline(form, label, "", List.copyOf(merged));
	}

	ConfigurationOutline withDefault(String text) {
		return new ConfigurationOutline(form, label, value, parts, text);
	}

	boolean isElement() {
		return form == Form.ELEMENT || form == Form.MEMBER;
	}

	String kind() {
		return label.split(" ")[0];
	}

	/** What stands for it on the side that lacks it. */
	ConfigurationOutline emptied() {
		return new ConfigurationOutline(form, label, "", List.of(), defaultValue);
	}
}
