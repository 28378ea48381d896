package org.clusterwright.apply.desk;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.clusterwright.apply.operate.Request;

/** Turns the commands that refusals and warnings advise into the desktop's actions and views. */
public final class DesktopAdvice {
	private static final Pattern COMMAND = Pattern
			.compile("\"clusterwright (operate|status|logs|apply)(?: FILE| ssh://HOST)? ?([^\"]*)\"");
	/** Follows a sentence that has named the desktop's way already. */
	private static final Pattern ALTERNATIVE = Pattern.compile(", or run: clusterwright operate FILE .*");

	private DesktopAdvice() {
	}

	/** The message with the title of an action, or the name of a view, for each command. */
	public static String text(String message) {
		return COMMAND.matcher(ALTERNATIVE.matcher(spelledOut(message)).replaceAll("."))
				.replaceAll(command -> Matcher.quoteReplacement(name(command,
						command.start() == 0 || message.startsWith(". ", command.start() - 2) ? "The" : "the")));
	}

	/** The actions that the messages advise, in their order. */
	public static List<Request> actions(List<String> messages) {
		return messages.stream().flatMap(message -> COMMAND.matcher(spelledOut(message)).results())
				.flatMap(command -> action(command).stream()).distinct().toList();
	}

	/** An explanation names only the arguments of the command. */
	private static String spelledOut(String message) {
		return message.replace("The action is \"", "The action is \"clusterwright operate FILE ");
	}

	private static String name(MatchResult command, String article) {
		return switch (command.group(1)) {
		case "logs" -> article + " Logs view";
		case "apply" -> "Apply in the Changes view";
		default -> action(command).map(request -> "\"" + request.title() + "\"").orElse(article + " Status view");
		};
	}

	private static Optional<Request> action(MatchResult command) {
		return Request.of(command.group(1), List.of(command.group(2).split(" ")));
	}
}
