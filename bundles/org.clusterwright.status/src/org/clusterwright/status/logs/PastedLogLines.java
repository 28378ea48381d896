package org.clusterwright.status.logs;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.clusterwright.status.logs.LineForms.Form;

/** Tidies what depends on the lines around: a missing date or time, and the breaks that a mail program made. */
final class PastedLogLines {
	private static final int NARROWEST_MAIL = 56;
	private static final int USUAL_MAIL = 70;
	private static final int WIDEST_MAIL = 82;
	private static final Pattern PROMPT_OR_PROSE = Pattern.compile("[#$] .*|\\S+@\\S+(?: \\S+)? ?[#$>].*|-- .*|\\W*"
			+ "|[A-Z][a-z]*(?:[ ,][A-Za-z0-9 ,']*)?[?:]|(?:I|We|The|This|Any|Thanks|Regards)\\b.*");
	/** How the journal indents the further lines of a message. */
	private static final Pattern IN_MESSAGE = Pattern.compile(" {2}\\S| {20}");

	private final LineForms forms = new LineForms();
	private final boolean isNamed;
	private final boolean hasDates;
	private final int width;
	private String date = LocalDate.EPOCH + "T";
	private String time = "00:00:00";
	private int days;
	private boolean isBelowCleanLine;

	/** @param isNamed whether the user gave it as a log; any other text without dates is not taken for one */
	PastedLogLines(List<String> head, boolean isNamed) {
		this.isNamed = isNamed;
		List<String> dated = head.stream().filter(line -> forms.stamped(line).filter(Form::hasDate).isPresent())
				.toList();
		hasDates = !dated.isEmpty();
		if (hasDates) {
			tidy(dated.getFirst());
			isBelowCleanLine = false;
		}
		int[] widths = (hasDates || !isNamed ? dated.stream() : head.stream().filter(forms::isSurelyLogged))
				.mapToInt(line -> line.stripTrailing().length()).sorted().toArray();
		// A mail program leaves a line whole now and then.
		width = widths.length == 0 ? 0 : widths[widths.length * 3 / 4];
	}

	/** The line in the form of syslog; empty if it is no log line. One without a time gets that of the one above. */
	Optional<String> tidy(String line) {
		if (isBelowCleanLine && IN_MESSAGE.matcher(line).lookingAt()) {
			return Optional.empty();
		}
		Optional<Form> found = forms.stamped(line).filter(form -> isNamed || form.hasDate());
		if (found.isEmpty() && isNamed && !(isBelowCleanLine && line.matches("\\s.*"))) {
			found = forms.unstamped(line, hasDates);
		}
		Optional<String> tidy = found.map(this::complete);
		isBelowCleanLine = tidy.filter(line::equals).isPresent();
		return tidy;
	}

	private String complete(Form form) {
		if (form.hasDate()) {
			date = form.date();
		} else if (!hasDates && time.startsWith("2") && form.time().startsWith("0")) {
			date = LocalDate.ofEpochDay(++days) + "T";
		}
		time = form.time().isEmpty() ? time : form.time();
		return form.priority() + date + time + " " + form.rest();
	}

	boolean mayBeWrapped() {
		return isNamed && width >= NARROWEST_MAIL && width <= WIDEST_MAIL;
	}

	/** Whether the next line is the rest of a log line: few are wider than a mail, and its first word did not fit. */
	boolean continues(String line, String next) {
		String text = LineForms.unquoted(next);
		return mayBeWrapped() && line.startsWith(next.substring(0, next.length() - text.length()))
				&& line.stripTrailing().length() + 1 + text.split(" ", 2)[0].length() > Math.min(width, USUAL_MAIL)
				&& line.length() <= WIDEST_MAIL
				&& !PROMPT_OR_PROSE.matcher(text).matches() && forms.stamped(next).isEmpty()
				&& (line.stripTrailing().endsWith(":") || !forms.isSurelyLogged(next));
	}
}
