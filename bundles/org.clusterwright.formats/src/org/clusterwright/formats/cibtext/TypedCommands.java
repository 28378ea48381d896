package org.clusterwright.formats.cibtext;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the reader of pcs and crmsh makes of the commands in a copy of a terminal, for whoever has to split it. */
public final class TypedCommands {
	private static final Pattern PROGRAM = Pattern
			.compile("(?:sudo (?:-\\w++ )*+)?(?:(?:/usr)?/s?bin/)?(?:pcs|crm)(?:\\h.*+)?|crm\\(.*+");
	private static final Pattern SHOWS_STATEMENTS = Pattern.compile("\\bconf\\w*+#?\\h++show\\b");
	/** The other ways to change the CIB and the cluster's files, and the start of a block of such a file. */
	private static final Pattern CHANGES = Pattern.compile("\\bcibadmin\\b.{0,200}? (?:-[CMRDPuE]\\b|--(?:create|modify"
			+ "|replace|delete|patch|upgrade|erase))|\\bcrm_attribute\\b.{0,200}? (?:-[vD]\\b|--update|--delete)"
			+ "|\\bcrm_resource\\b.{0,200}? (?:-[pdD]\\b|--set-parameter|--delete)"
			+ "|(?:\\b(?:sed -\\S*i|vim?|nano|tee|cp)\\S* |>).{0,200}(?:corosync\\.conf|/drbd\\.(?:d|conf)|/sbd\\b)"
			+ "|^\\h*+(?:totem|nodelist|quorum|resource \\S++)\\h*+\\{");
	private static final Pattern QUOTED = Pattern.compile("`((?:sudo )?(?:pcs|crm) [^`]++)`");
	private static final Pattern OTHER = Pattern.compile("(?:[a-z][\\w.+-]*+|\\.?/\\S++)(?: .*[^.:!?])?");
	private static final Pattern VARIABLE = Pattern
			.compile("\\\\([$`\\\\])|\\$(?:([A-Za-z_]\\w*+)|\\{(\\w++)\\}|[({0-9@*])|`");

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

	/** Whether a line changes the cluster in a way that no reader follows, or quotes a command that does so. */
	public static boolean changesClusterUnread(String line) {
		return CHANGES.matcher(line).find()
				|| QUOTED.matcher(line).results().anyMatch(quoted -> isNeeded(quoted.group(1)));
	}

	/** Whether a line, with a prompt or without, looks like a command and not like a sentence. */
	public static boolean isOtherCommand(String line) {
		String command = afterPrompt(line).orElse(line).strip();
		return OTHER.matcher(command).matches() && !isOfCluster(command);
	}

	/**
	 * Fills in the variables of a here-document as the shell would. Empty if a value is not known.
	 *
	 * @param script all that comes before it
	 */
	public static Optional<String> expanded(String script, String document) {
		TextCib cib = new TextCib(new Remarks(), true);
		CommandText reader = new CommandText(cib, new ClusterNodes(cib, List.of()));
		reader.read(script, 0);
		StringBuilder expanded = new StringBuilder();
		Matcher use = VARIABLE.matcher(document);
		while (use.find()) {
			String value = use.group(1) != null ? use.group(1)
					: reader.variables().get(Objects.toString(use.group(2), Objects.toString(use.group(3), "")));
			if (value == null) {
				return Optional.empty();
			}
			use.appendReplacement(expanded, Matcher.quoteReplacement(value));
		}
		return Optional.of(use.appendTail(expanded).toString());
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
