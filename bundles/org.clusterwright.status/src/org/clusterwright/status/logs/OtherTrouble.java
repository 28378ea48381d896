package org.clusterwright.status.logs;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** What happened to a bond, a DRBD device, a service ...: told in the words of its events. */
final class OtherTrouble implements Trouble {
	/** What fails again so soon after it was mended was not. */
	private static final long AGAIN_MILLIS = 120_000;
	private static final int MOST = 12;

	private final LogEvent.Subject about;
	private final long begin;
	private final List<LogStory.Step> steps = new ArrayList<>();
	/** Since it was good the last time. */
	private final Set<String> said = new HashSet<>();
	private LogEvent last;
	private int left;

	OtherTrouble(LogEvent first, LogEvent.Subject about) {
		this.about = about;
		this.begin = first.time();
		this.last = first;
		said.add(first.text());
		steps.add(new LogStory.Step(first.text() + " on " + LogStories.shortName(first.host()) + " " + LogMoment.text(begin), first, 0));
	}

	@Override
	public boolean goesOn(LogEvent event) {
		return !isOver() || event.time() - last.time() < AGAIN_MILLIS;
	}

	private boolean isOver() {
		return last.rule().tone() == EventRule.Tone.GOOD;
	}

	@Override
	public void add(LogEvent event) {
		if (isOver() && event.rule().tone() == EventRule.Tone.BAD) {
			said.clear();
		}
		last = event;
		// The other host says the same.
		if (!said.add(event.text())) {
			return;
		}
		long seconds = Math.max(Math.round((event.time() - begin) / 1000.0), 0);
		if (steps.size() == MOST) {
			steps.remove(MOST - 1);
			left++;
		}
		steps.add(new LogStory.Step((left > 0 ? "… " + left + " more … " : "") + event.text() + " " + Trouble.after(seconds), event, seconds));
	}

	@Override
	public LogStory story() {
		return new LogStory(about, isOver(), List.copyOf(steps));
	}
}
