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
record Outline(Form form, String label, String value, List<Outline> parts, String defaultValue) {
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

	Outline(Form form, String label, String value, List<Outline> parts) {
		this(form, label, value, parts, "");
	}

	static Outline value(String label, String value) {
		return new Outline(value.contains("\n") ? Form.TEXT : Form.VALUE, label, value, List.of());
	}

	/** Sections of the same name become one. */
	static Outline of(Form form, String label, List<Outline> parts) {
		List<Outline> merged = new ArrayList<>();
		for (Outline part : parts) {
			int same = part.form != Form.SECTION ? -1 : merged.stream()
					.map(other -> other.form == Form.SECTION && other.label.equals(part.label)).toList().indexOf(true);
			if (same < 0) {
				merged.add(part);
			} else {
				List<Outline> both = new ArrayList<>(merged.get(same).parts);
				both.addAll(part.parts);
				merged.set(same, of(Form.SECTION, part.label, both));
			}
		}
		return new Outline(form, label, "", List.copyOf(merged));
	}

	Outline withDefault(String text) {
		return new Outline(form, label, value, parts, text);
	}

	boolean isElement() {
		return form == Form.ELEMENT || form == Form.MEMBER;
	}

	String kind() {
		return label.split(" ")[0];
	}

	/** What stands for it on the side that lacks it. */
	Outline emptied() {
		return new Outline(form, label, "", List.of(), defaultValue);
	}
}
