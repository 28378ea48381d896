package org.clusterwright.formats.ifupdown;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.clusterwright.formats.NativeLine;
import org.clusterwright.formats.NativeReader;
import org.clusterwright.formats.ReadError;
import org.clusterwright.formats.ReadResult;
import org.clusterwright.model.findings.Lines;

/** Splits an interfaces file into stanzas. */
public final class InterfacesParser implements NativeReader<Stanza> {
	private static final Pattern HEAD = Pattern.compile("(?:iface|mapping|auto|allow-\\S*|source|source-directory|rename|no-auto-down|no-scripts)(?!\\S)");

	@Override
	public ReadResult<Stanza> read(String text) {
		List<Stanza> stanzas = new ArrayList<>();
		List<ReadError> errors = new ArrayList<>();
		Lines places = new Lines(text);
		List<NativeLine> lines = joined(text);
		int start = 0;
		int end = 0;
		boolean takesOptions = false;
		for (int i = 0; i < lines.size(); i++) {
			NativeLine line = lines.get(i);
			boolean head = HEAD.matcher(line.key()).lookingAt();
			boolean stray = !head && !takesOptions && !line.key().isEmpty();
			if ((head || stray) && end > start) {
				stanzas.add(new Stanza(lines.subList(start, end)));
				start = end;
			}
			if (stray) {
				errors.add(new ReadError(places.place(line.offset(), line.length()), "this option is outside any iface stanza"));
			}
			takesOptions = head ? line.key().startsWith("iface") || line.key().startsWith("mapping") : takesOptions;
			end = line.key().isEmpty() ? end : i + 1;
		}
		if (start < lines.size()) {
			stanzas.add(new Stanza(lines.subList(start, lines.size())));
		}
		return new ReadResult<>(stanzas, errors);
	}

	private static List<NativeLine> joined(String text) {
		List<NativeLine> joined = new ArrayList<>();
		int start = 0;
		for (NativeLine line : NativeLine.split(text)) {
			int end = line.offset() + line.source().length();
			if (!line.key().endsWith("\\") || end == text.length()) {
				String source = text.substring(start, end);
				joined.add(start == line.offset() ? line : new NativeLine(start, source, source.replaceAll("\\\\[ \\t\\r]*+\n", "").strip()));
				start = end;
			}
		}
		return joined;
	}

	@Override
	public String print(List<Stanza> tree) {
		return tree.stream().map(Stanza::source).collect(Collectors.joining());
	}
}
