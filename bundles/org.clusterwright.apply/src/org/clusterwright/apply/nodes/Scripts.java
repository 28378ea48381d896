package org.clusterwright.apply.nodes;

import java.util.Collection;
import java.util.stream.Collectors;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.text.ShellQuote;

/** Pieces of the shell scripts that run on the nodes. */
public final class Scripts {
	/** Where a node keeps the lock, the journal and the marks of unfinished work. */
	public static final String STATE = "/var/lib/clusterwright-apply";
	/** Makes {@code $work}, a private directory in memory that goes away with the script. */
	public static final String WORK_DIRECTORY = """
			work=$(mktemp -d /dev/shm/clusterwright.XXXXXX) || exit 1
			trap 'rm -rf "$work"' EXIT
			trap 'exit 1' HUP INT TERM PIPE
			""";

	private Scripts() {
	}

	/** A command that prints the text. printf is built into the shell, so no process has it as an argument. */
	public static String print(String text) {
		return "printf %s " + ShellQuote.single(text);
	}

	public static String words(Collection<String> words) {
		return words.stream().map(ShellWords::quote).collect(Collectors.joining(" "));
	}
}
