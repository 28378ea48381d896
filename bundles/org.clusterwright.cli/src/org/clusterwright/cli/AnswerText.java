package org.clusterwright.cli;

import java.util.ArrayList;
import java.util.List;
import org.clusterwright.status.incidents.Diagnosis;
import org.clusterwright.status.incidents.IncidentVerdict;
import org.clusterwright.status.incidents.Move;
import org.clusterwright.status.logs.LogMoment;

/** A diagnosis as text that fits one screen: how things stand, what is still wrong, earlier incidents, and moves. */
final class AnswerText {
	/** A verdict that would begin below this line is given in brief. */
	private static final int LAST_WHOLE = 22;
	private static final int LAST_BRIEF = 40;
	private static final int BRIEF_CAUSE = 85;
	private static final int MOST_UNSTARTED = 12;

	private final List<String> lines = new ArrayList<>();
	private final boolean isWhole;
	private boolean hasShortened;

	private AnswerText(boolean isWhole) {
		this.isWhole = isWhole;
	}

	/** @param isWhole whether every verdict is wanted in full, however long that gets */
	static List<String> of(Diagnosis diagnosis, boolean isWhole) {
		AnswerText text = new AnswerText(isWhole);
		text.lines.addAll(diagnosis.standing());
		text.section("Still wrong", diagnosis.stillWrong());
		text.section(diagnosis.isCalm() ? "Incidents, all of them over" : "Earlier incidents, now over",
				diagnosis.over());
		text.moves(diagnosis.moves());
		if (text.hasShortened) {
			text.lines.add("--all gives every verdict in full, and every move; --around TIME picks one.");
		}
		boolean isQuiet = diagnosis.verdicts().isEmpty() && diagnosis.isCalm();
		if (!diagnosis.unusual().isEmpty()) {
			text.lines.addAll(isQuiet
					? List.of("No incident was recognized, but these lines stand out:")
					: List.of("", "Other lines that stand out:"));
			diagnosis.unusual().forEach(quote -> text.lines.add("    | " + quote.text()));
			text.paragraph("To do:", diagnosis.unusualAdvice());
		} else if (isQuiet && !diagnosis.standing().isEmpty()) {
			text.lines.add("No incident was recognized in what was read.");
		}
		return text.lines;
	}

	private void section(String title, List<IncidentVerdict> verdicts) {
		for (int i = 0; i < verdicts.size(); i++) {
			boolean isBrief = !isWhole && lines.size() > LAST_WHOLE;
			if (!lines.isEmpty() && lines.getLast().startsWith(" ") && (i == 0 || !hasShortened)) {
				lines.add("");
			}
			if (i == 0) {
				lines.add(title);
			}
			hasShortened |= isBrief;
			if (isBrief && lines.size() > LAST_BRIEF && (!isUnstarted(verdicts.get(i)) || i >= MOST_UNSTARTED)) {
				lines.add("  " + (verdicts.size() - i) + " more");
				return;
			}
			verdict(verdicts.get(i), isBrief);
		}
	}

	/** The latest first, like the incidents. */
	private void moves(List<Move> moves) {
		if (moves.isEmpty() || !isWhole && lines.size() > LAST_BRIEF) {
			hasShortened |= !moves.isEmpty();
			return;
		}
		if (!lines.isEmpty() && lines.getLast().startsWith(" ")) {
			lines.add("");
		}
		lines.add("Moves");
		for (int i = 0; i < moves.size(); i++) {
			if (!isWhole && i > 0 && lines.size() > LAST_BRIEF) {
				lines.add("  " + (moves.size() - i) + " more");
				hasShortened = true;
				return;
			}
			Move move = moves.reversed().get(i);
			lines.addAll(move.time() == 0 ? Paragraph.lines(move.what(), "  ")
					: Paragraph.after(LogMoment.text(move.time()), move.what()));
		}
	}

	private void verdict(IncidentVerdict verdict, boolean isBrief) {
		lines.add(verdict.heading());
		String cause = verdict.cause();
		boolean isCut = isBrief && cause.length() > BRIEF_CAUSE && !isUnstarted(verdict);
		paragraph("Cause:", isCut ? cause.substring(0, BRIEF_CAUSE) + "…" : cause);
		if (!isBrief) {
			verdict.lines().forEach(line -> lines.add("    | " + line));
			verdict.settings().forEach(setting -> paragraph("Setting:", setting));
			paragraph("Then:", verdict.outcome());
			paragraph("To do:", verdict.advice());
		}
	}

	private void paragraph(String title, String text) {
		if (!text.isEmpty()) {
			lines.addAll(Paragraph.titled(title, text));
		}
	}

	/** The cause of each service that still cannot start matters more than the one screen. */
	private static boolean isUnstarted(IncidentVerdict verdict) {
		return !verdict.isOver() && verdict.kind().equals("start-failed");
	}
}
