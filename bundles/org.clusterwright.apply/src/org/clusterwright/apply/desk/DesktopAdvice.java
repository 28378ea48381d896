package org.clusterwright.apply.desk;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

import org.clusterwright.apply.nodes.AdvisedOption;
import org.clusterwright.apply.operate.Request;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.model.text.AdvisedCommand;
import org.clusterwright.status.AdvisedAction;

/** Turns the commands and options that messages advise into the desktop's buttons and views. */
public final class DesktopAdvice {
	private DesktopAdvice() {
	}

	/** The message with the name of a button or a view for each command and option. */
	public static String text(String message) {
		String text = AdvisedCommand.replaced(message, DesktopAdvice::name);
		text = AdvisedOption.WITHOUT.replaced(text, parts -> "\"Go Without\" for " + parts);
		text = AdvisedOption.LEAVE_FILES.replaced(text, path -> "\"Leave Files\" for " + path);
		text = AdvisedOption.SKIP.replaced(text, DesktopAdvice::skipButton);
		return AdvisedOption.BREAK_LOCK.replaced(text, _ -> "\"Break Lock\"");
	}

	private static String skipButton(String check) {
		return switch (check) {
		case "readiness" -> "\"Skip Readiness\"";
		case "clients" -> "\"Skip Client Check\"";
		case "replicas" -> "\"Skip Replica Check\"";
		default -> AdvisedOption.SKIP.with(check);
		};
	}

	/** The same for a view that has no buttons for actions. */
	public static String textOutsideStatus(String message) {
		return AdvisedCommand.replaced(message, command -> name(command)
				+ (Request.of(command.verb(), command.words()).isPresent() ? " in the Status view" : ""));
	}

	/** What must be true before its button is pressed. Nobody runs a button. */
	public static String beforeButton(AdvisedAction action) {
		return action.lead().replaceFirst(" run$", " use this button") + ".";
	}

	/** The actions that the messages advise, in their order. While a node can be fenced, it is not confirmed as off. */
	public static List<Request> actions(List<String> messages) {
		List<Request> all = messages.stream().flatMap(message -> AdvisedCommand.in(message).stream())
				.flatMap(command -> Request.of(command.verb(), command.words()).stream()).distinct().toList();
		return all.stream().filter(request -> request.kind() != Request.Kind.CONFIRM_FENCED
				|| !all.contains(new Request(Request.Kind.FENCE, "", request.node()))).toList();
	}

	/** The checks of which a message says that the user can go on without them. */
	public static Set<Skip> offeredSkips(List<String> messages) {
		Set<Skip> offered = EnumSet.of(Skip.READINESS, Skip.CLIENTS, Skip.REPLICAS);
		offered.removeIf(skip -> messages.stream()
				.noneMatch(message -> AdvisedOption.SKIP.valuesIn(message).contains(skip.word())));
		return offered;
	}

	private static String name(AdvisedCommand command) {
		return switch (command.verb()) {
		case "logs" -> "the Logs view";
		case "status" -> "the Status view";
		case "why" -> "\"Why?\" in the Status view";
		case "apply" -> "Apply in the Changes view";
		case "drift" -> "Drift in the Changes view";
		case "history" -> "History in the Changes view";
		case "operate" -> Request.of(command.verb(), command.words()).map(request -> "\"" + request.title() + "\"")
				.orElse("the Read-Only button of the Status view");
		default -> command.quoted();
		};
	}
}
