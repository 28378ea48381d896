package org.clusterwright.apply.nodes;

import java.util.List;
import java.util.regex.Pattern;

/** A script has run on a node, and has failed. */
public final class CommandFailure extends Refusal {
	/** A script that counts its lines in {@code $ran} prints this and the count when it fails. */
	public static final String COUNT = "=lines that ran: ";

	private static final long serialVersionUID = 1L;
	private static final Pattern COUNT_LINE = Pattern.compile(COUNT + "(\\d{1,9})\\n?");

	private final String node;
	private final int exit;
	private final int linesRun;
	private final String cause;

	public CommandFailure(String node, NodeShell.Result result) {
		this(node, result, "");
	}

	/** @param journal of the units that have failed meanwhile; may be empty */
	public CommandFailure(String node, NodeShell.Result result, String journal) {
		this("a command", node, result.exit(), COUNT_LINE.matcher(result.output()).results()
				.mapToInt(count -> Integer.parseInt(count.group(1))).max().orElse(0),
				(new NodeShell.Result(result.exit(), COUNT_LINE.matcher(result.output()).replaceAll(""),
						result.errors(), result.mask()).lastWords() + "\n" + result.mask().apply(journal)).strip());
	}

	private CommandFailure(String command, String node, int exit, int linesRun, String cause) {
		super(RefusalCode.FAILED, command + " failed on " + node + ": " + cause);
		this.node = node;
		this.exit = exit;
		this.linesRun = linesRun;
		this.cause = cause;
	}

	/** The same, with the one of the script's lines that has failed. */
	public CommandFailure naming(List<String> lines) {
		return new CommandFailure("the command \"" + lines.get(Math.min(linesRun, lines.size() - 1)).strip() + "\"",
				node, exit, linesRun, cause);
	}

	public int exit() {
		return exit;
	}
}
