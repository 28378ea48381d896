package org.clusterwright.model.effective;

import java.util.Optional;
import java.util.stream.Collectors;

import org.clusterwright.model.design.Raw;
import org.clusterwright.model.design.Setting;
import org.eclipse.emf.ecore.EObject;

/** The owner and the mode that a design gives a whole file: {@code raw PATH at file owner USER:GROUP mode 0640}. */
public record FileAccess(Optional<String> owner, Optional<Integer> mode) {
	private static final String HOLDS_PASSWORD = "holds-password";
	private static final String NAME = "[A-Za-z_][\\w.-]{0,31}";
	/** The owner can read it, and others cannot write. */
	private static final String MODE = "0?[4-7][0-7][0145]";

	/** @param source anything but raw text has neither */
	public static FileAccess of(EObject source) {
		return new FileAccess(value(source, "owner").map(name -> name.contains(":") ? name : name + ":root"),
				value(source, "mode").map(digits -> Integer.parseInt(digits, 8)));
	}

	/** Whether the design says that what looks like a password in this file is none. */
	public static boolean deniesPassword(Raw raw) {
		return value(raw, HOLDS_PASSWORD).isPresent();
	}

	private static Optional<String> value(EObject source, String key) {
		return source instanceof Raw raw ? raw.getSettings().stream()
				.filter(setting -> key.equals(setting.getKey()) && mistake(setting).isEmpty()).findFirst()
				.map(FileAccess::text) : Optional.empty();
	}

	private static String text(Setting setting) {
		return setting.getValues().stream().map(Settings::text).collect(Collectors.joining());
	}

	/** What is wrong with a setting of raw text. */
	public static Optional<String> mistake(Setting setting) {
		String text = text(setting);
		return switch (String.valueOf(setting.getKey())) {
			case "owner" -> Optional.of("write USER or USER:GROUP, by name")
					.filter(_ -> !text.matches(NAME + "(:" + NAME + ")?"));
			case "mode" -> Optional.of("write one such as 0640: the owner must read, and others must not write")
					.filter(_ -> !text.matches(MODE));
			case HOLDS_PASSWORD -> Optional.of("write no, or leave it out").filter(_ -> !text.equals("no"));
			default -> Optional.of("a file takes only 'owner', 'mode' and '" + HOLDS_PASSWORD + "'");
		};
	}
}
