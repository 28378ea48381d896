package org.clusterwright.model.findings;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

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
		List<Arg> all = packed.stream().map(Arg::read).toList();
		return new Finding(code, severity, place, all.stream().map(Arg::text).toList(), all.stream().filter(a -> !a.name().isEmpty()).collect(Collectors.toMap(Arg::name, Arg::text)));
	}

	public boolean isError() {
		return severity == Severity.ERROR;
	}

	public boolean canBeSilenced() {
		return !isError() && code.canBeSilenced();
	}

	public String message() {
		return FindingTexts.message(code, args);
	}
}
