package org.clusterwright.formats.ini;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

import org.clusterwright.formats.NativeLine;
import org.clusterwright.formats.NativeReader;
import org.clusterwright.formats.ReadError;
import org.clusterwright.formats.ReadResult;
import org.clusterwright.model.findings.Lines;

/** Reads NetworkManager's keyfiles, systemd's .link files and nfs.conf. */
public final class IniParser implements NativeReader<IniLine> {
	@Override
	public ReadResult<IniLine> read(String text) {
		List<IniLine> tree = new ArrayList<>();
		List<ReadError> errors = new ArrayList<>();
		Lines places = new Lines(text);
		String section = "";
		for (NativeLine line : NativeLine.split(text)) {
			String content = line.key().startsWith(";") ? "" : line.key();
			int equals = content.indexOf('=');
			if (content.startsWith("[") && content.endsWith("]")) {
				section = content.substring(1, content.length() - 1);
			} else if (equals > 0 && !section.isEmpty()) {
				tree.add(new IniLine(line, section, content.substring(0, equals).strip(), content.substring(equals + 1).strip()));
				continue;
			} else if (!content.isEmpty()) {
				errors.add(new ReadError(places.place(line.offset(), line.length()), "expected [section] or key=value"));
			}
			tree.add(new IniLine(line, section, "", ""));
		}
		return new ReadResult<>(tree, errors);
	}

	@Override
	public String print(List<IniLine> tree) {
		return tree.stream().map(l -> l.line().source()).collect(Collectors.joining());
	}

	/** Only the lines that set a value. */
	public static List<IniLine> entries(String text) {
		return new IniParser().read(text).tree().stream().filter(l -> !l.key().isEmpty()).toList();
	}
}
