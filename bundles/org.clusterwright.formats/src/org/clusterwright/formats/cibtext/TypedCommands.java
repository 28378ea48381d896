package org.clusterwright.formats.cibtext;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** What the reader of pcs and crmsh makes of the commands in a copy of a terminal, for whoever has to split it. */
public final class TypedCommands {
	private static final Pattern PROGRAM = Pattern
			.compile("(?:sudo (?:-\\w++ )*+)?(?:(?:/usr)?/s?bin/)?(?:pcs|crm)(?:\\h.*+)?|crm\\(.*+");
	private static final Pattern SHOWS_STATEMENTS = Pattern.compile("\\bconf\\w*+#?\\h++show\\b");

	private TypedCommands() {
	}

	/** What follows a shell's prompt, in any of the styles that the reader takes. A lone {@code #} is none of them. */
	public static Optional<String> afterPrompt(String line) {
		return LineKinds.shellPrompt(line).map(prompt -> line.substring(prompt.end()));
	}

	/** Whether {@code # pcs ...} in this text was typed at a prompt, rather than commented out. */
	public static boolean hashIsPrompt(String text) {
		return CommandText.hashIsPrompt(text);
	}

	/** Whether a command runs pcs or crmsh, or starts with the prompt of crmsh. */
	public static boolean isOfCluster(String command) {
		return PROGRAM.matcher(command).matches();
	}

	/**
	 * Whether the reader needs a command: it changes the cluster, may do so, or prepares a change. One that only prints
	 * or starts something is not needed.
	 *
	 * @param command one line, without the prompt of a shell
	 */
	public static boolean isNeeded(String command) {
		if (!command.contains("pcs") && !command.contains("crm")) {
			return false;
		}
		TextCib cib = new TextCib(new Remarks(), true);
		return new CommandText(cib, new ClusterNodes(cib, List.of())).acts(command);
	}

	/** Whether a command has printed configuration, even too little of it to be recognized by itself. */
	public static boolean hasListed(String command, String output) {
		if (!isOfCluster(command) || command.contains(" status")) {
			return false;
		}
		String first = output.stripLeading().lines().findFirst().orElse("");
		return LineKinds.startsListing(first)
				|| SHOWS_STATEMENTS.matcher(command).find() && LineKinds.startsWithCrmWord(first);
	}
}
