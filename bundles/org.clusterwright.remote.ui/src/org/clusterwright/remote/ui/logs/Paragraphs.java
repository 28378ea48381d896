package org.clusterwright.remote.ui.logs;

import java.util.ArrayList;
import java.util.List;
import org.clusterwright.apply.desk.DesktopAdvice;
import org.clusterwright.remote.ui.logs.Passage.Style;
import org.clusterwright.status.incidents.Diagnosis;
import org.clusterwright.status.incidents.IncidentVerdict;
import org.clusterwright.status.logs.LogEvent;
import org.clusterwright.status.logs.LogStory;
import org.clusterwright.status.logs.OtherProblems;
import org.eclipse.osgi.util.NLS;

/** Writes what a {@link StoryPane} shows. */
final class Paragraphs {
	private static final int MOST = 40;
	private static final int MOST_OTHERS = 20;

	private final List<List<Passage>> all = new ArrayList<>();

	private Paragraphs() {
	}

	/**
	 * How things stand, what is still wrong, what is over, and then the details.
	 *
	 * @param unread what could not be read, in sentences
	 */
	static List<List<Passage>> ofAnswer(Findings findings, History history, List<String> unread) {
		Paragraphs text = new Paragraphs();
		Diagnosis diagnosis = findings.diagnosis();
		List<IncidentVerdict> wrong = diagnosis.stillWrong();
		diagnosis.standing().forEach(sentence -> text.add(Style.STEP, sentence));
		text.verdicts(Messages.story_wrong, wrong);
		text.verdicts(diagnosis.isCalm() ? Messages.story_over : Messages.story_earlier, diagnosis.over());
		// The log of a crashed node is always unread, and saying so must not push the crash out of sight.
		unread.forEach(sentence -> text.add(Style.TROUBLE, sentence));
		if (findings == Findings.NONE || history.read().isEmpty()) {
			text.add(Style.PLAIN, history.read().isEmpty() ? Messages.story_unread : Messages.story_searching);
		} else if (diagnosis.verdicts().isEmpty() && diagnosis.isCalm()) {
			text.add(Style.TITLE, history.marks().isEmpty() ? Messages.story_nothing : Messages.story_fine);
			history.read().forEach(extent -> text.add(Style.ADVICE, extent.text()));
		}
		if (!diagnosis.moves().isEmpty()) {
			text.add(Style.SECTION, Messages.story_moves);
			diagnosis.moves().reversed().stream().limit(MOST).forEach(move -> text.add(Style.STEP, move.title()));
		}
		if (!diagnosis.unusual().isEmpty()) {
			text.add(Style.SECTION, Messages.story_unusual);
			diagnosis.unusual().forEach(text::quote);
			text.detail(Messages.story_advice, diagnosis.unusualAdvice());
		}
		if (!history.stories().isEmpty()) {
			text.add(Style.SECTION, Messages.story_steps);
			history.newest().stream().limit(MOST).map(diagnosis::revise).forEach(text::story);
		}
		if (!findings.others().isEmpty()) {
			text.add(Style.FOLD, Messages.story_others);
			findings.others().stream().limit(MOST_OTHERS).forEach(text::other);
		}
		return text.all;
	}

	/** @param element the link to what it happened to; empty if the design does not have that */
	static List<List<Passage>> ofEvent(LogEvent event, String element) {
		return List.of(List.of(new Passage(Style.TITLE, event.text() + "  ", -1),
				new Passage(Style.STEP, event.rule().meaning() + " " + event.rule().look() + "  ", -1),
				new Passage(Style.ELEMENT, element, -1)));
	}

	private void verdicts(String title, List<IncidentVerdict> verdicts) {
		if (!verdicts.isEmpty()) {
			add(Style.SECTION, title);
		}
		for (IncidentVerdict verdict : verdicts.stream().limit(MOST).toList()) {
			add(verdict.isOver() ? Style.TITLE : Style.TROUBLE,
					verdict.certainty() == IncidentVerdict.Certainty.SHOWN ? verdict.title() : verdict.heading());
			detail(Messages.story_cause, verdict.cause());
			verdict.settings().forEach(setting -> detail(Messages.story_setting, setting));
			detail(Messages.story_outcome, verdict.outcome());
			detail(Messages.story_advice, verdict.advice());
			// Last, because in a low view they would push the advice out of sight.
			verdict.quotes().forEach(this::quote);
		}
		if (verdicts.size() > MOST) {
			add(Style.PLAIN, NLS.bind(Messages.story_more, verdicts.size() - MOST));
		}
	}

	private void story(LogStory story) {
		List<Passage> words = new ArrayList<>();
		for (LogStory.Step step : story.steps()) {
			if (!words.isEmpty()) {
				words.add(new Passage(Style.PLAIN, " → ", -1));
			}
			words.add(new Passage(Style.STEP, step.text(), step.event().line()));
		}
		all.add(words);
	}

	private void other(OtherProblems.Group group) {
		add(Style.ADVICE, NLS.bind(Messages.story_other,
				new Object[] { group.count(), String.join(", ", group.hosts()), group.program(), group.example() }));
	}

	private void quote(IncidentVerdict.Quote quote) {
		all.add(List.of(new Passage(Style.QUOTE, quote.text(), quote.line())));
	}

	private void detail(String label, String text) {
		if (!text.isEmpty()) {
			all.add(List.of(new Passage(Style.ADVICE, label + " ", -1),
					new Passage(Style.STEP, DesktopAdvice.textOutsideStatus(text), -1)));
		}
	}

	private void add(Style style, String text) {
		all.add(List.of(new Passage(style, text, -1)));
	}
}
