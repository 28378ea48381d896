package org.clusterwright.model.findings;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Something a user should know about a design, with a stable code and a place. The text is made from code and arguments by {@link FindingTexts}; fixes ask for arguments by name. */
public record Finding(Code code, Severity severity, Place place, List<String> args, Map<String, String> named) {
	public Finding {
		Objects.requireNonNull(code);
		Objects.requireNonNull(severity);
		Objects.requireNonNull(place);
		args = List.copyOf(args);
		named = Map.copyOf(named);
	}

	public Finding(Code code, Severity severity, Place place, List<String> args) {
		this(code, severity, place, args, Map.of());
	}

	/** @param packed arguments as {@link Arg#packed} gives them */
	public static Finding of(Code code, Severity severity, Place place, List<String> packed) {
		List<String> args = new ArrayList<>();
		Map<String, String> named = new HashMap<>();
		for (String one : packed) {
			if (FixArg.isPacked(one)) {
				FixArg values = FixArg.read(one);
				named.put(values.name(), values.joined());
			} else {
				Arg arg = Arg.read(one);
				args.add(arg.text());
				if (!arg.name().isEmpty()) {
					named.put(arg.name(), arg.text());
				}
			}
		}
		return new Finding(code, severity, place, args, named);
	}

	/** The values of the {@link FixArg} with this name; empty if the check gave none. */
	public List<String> values(String name) {
		return FixArg.split(named.getOrDefault(name, ""));
	}

	public boolean isError() {
		return severity == Severity.ERROR;
	}

	/** An error that stops a first build, but no work on a cluster that has it already. */
	public boolean isDanger() {
		return isError() && code.harm().isPresent();
	}

	/** Any other error. The design has no files then. */
	public boolean isMistake() {
		return isError() && !isDanger();
	}

	public boolean canBeSilenced() {
		return !isError() && code.canBeSilenced();
	}

	/** The named argument {@code caveat} says which guessed or unread fact the problem rests on. */
	public String message() {
		String text = FindingTexts.message(code, args);
		return named.containsKey("caveat") ? text + " (" + named.get("caveat") + ")" : text;
	}
}
