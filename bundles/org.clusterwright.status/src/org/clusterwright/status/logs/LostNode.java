package org.clusterwright.status.logs;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** From the moment at which a node was missed until it is back: how it was fenced, and where its services went. */
final class LostNode implements Trouble {
	static final long LOOP_MILLIS = 3_600_000;
	/** What starts later was started for another reason. */
	private static final long RECOVERY_MILLIS = 600_000;
	private static final int MOST_SERVICES = 30;

	private final LogEvent.Subject about;
	private final long begin;
	private final List<LogStory.Step> steps = new ArrayList<>();
	private final Set<String> services = new HashSet<>();
	private LogEvent fencing;
	private int failures;
	private long lastFenced = Long.MIN_VALUE;
	private boolean isFenced;
	private boolean isBack;
	/** The one that was to fence it was fenced itself: both had lost each other. */
	private boolean isSpared;
	/** No token was lost before it left. */
	private final boolean isQuiet;

	/**
	 * @param first the first sign of it
	 * @param times how often the same happened shortly before
	 */
	LostNode(LogEvent event, LogEvent.Subject about, LogEvent first, long times) {
		this.about = about;
		this.begin = first.time();
		isQuiet = first == event;
		String how = first != event ? name() + " lost " : switch (event.rule().id()) {
			case "fencing" -> "Fencing of " + name() + " began ";
			case "fenced" -> name() + " was fenced ";
			case "node-lost" -> name() + " left ";
			default -> name() + " lost ";
		};
		String again = times == 0 ? "" : ", for the " + (times == 1 ? "2nd" : times == 2 ? "3rd" : times + 1 + "th") + " time in an hour";
		steps.add(new LogStory.Step(how + LogMoment.text(begin) + again, first, 0));
		if (first == event && event.rule().id().equals("fenced")) {
			isFenced = true;
			lastFenced = event.time();
		} else {
			add(event);
		}
	}

	private String name() {
		return LogStories.shortName(about.name());
	}

	boolean isSame(LogEvent.Subject node) {
		return LogStories.shortName(node.name()).equals(name());
	}

	long begin() {
		return begin;
	}

	/** After it is back, or was fenced and is fenced again, another story begins. */
	@Override
	public boolean goesOn(LogEvent event) {
		return !isBack && !(isFenced && event.rule().id().equals("fencing") && event.time() - lastFenced > 1000);
	}

	@Override
	public void add(LogEvent event) {
		long seconds = seconds(event.time());
		switch (event.rule().id()) {
			case "fencing" -> fencing = fencing == null ? event : fencing;
			case "fence-device-failed" -> step(event, event.words().getOrDefault("agent", "a fence device") + " failed " + Trouble.after(seconds));
			case "fence-failed" -> failed(event, seconds);
			case "fenced" -> fenced(event, seconds);
			case "node-back" -> {
				isBack = true;
				step(event, "back " + Trouble.after(seconds));
			}
			default -> {
				// That it is lost was said.
			}
		}
	}

	private long seconds(long time) {
		return Math.max(Math.round((time - begin) / 1000.0), 0);
	}

	private void step(LogEvent event, String text) {
		steps.add(new LogStory.Step(text, event, seconds(event.time())));
	}

	private void failed(LogEvent event, long seconds) {
		failures++;
		if (failures > 1) {
			steps.removeIf(s -> s.event().rule().id().equals("fence-failed"));
		}
		step(event, failures == 1 ? "fencing failed " + Trouble.after(seconds) : "fencing failed " + failures + " times, last " + Trouble.after(seconds));
	}

	/** All peers say it; the first counts. */
	private void fenced(LogEvent event, long seconds) {
		if (isFenced) {
			return;
		}
		isFenced = true;
		lastFenced = event.time();
		String end = seconds(event.time()) == 0 || fencing != null && fencing.time() == begin ? "" : ", " + Trouble.duration(seconds) + " after the loss";
		step(event, fencing == null ? "fenced " + Trouble.after(seconds) : "fencing took " + Trouble.duration(Math.round((event.time() - fencing.time()) / 1000.0)) + end);
	}

	/** Whether it left in order and nobody wanted to fence it. */
	boolean leftQuietly() {
		return isQuiet && fencing == null && !isFenced && failures == 0;
	}

	/** What happens to the other nodes now, and what starts there. */
	void others(LogEvent event) {
		if (event.rule().id().equals("fenced") && fencing != null && !isFenced && !isSpared && !LogStories.shortName(fencing.host()).equals(name())
				&& event.about().filter(a -> LogStories.shortName(a.name()).equals(LogStories.shortName(fencing.host()))).isPresent()) {
			isSpared = true;
			step(event, "not fenced, since " + LogStories.shortName(fencing.host()) + " was fenced first");
		}
		boolean started = event.rule().id().equals("service-started") || event.rule().id().equals("service-moved");
		if (!started || isBack || event.time() - begin > RECOVERY_MILLIS || LogStories.shortName(event.host()).equals(name())) {
			return;
		}
		String service = event.words().getOrDefault("service", "?").replaceFirst("^(vm|service):", "");
		if (services.size() < MOST_SERVICES && services.add(service)) {
			step(event, service + " on " + LogStories.shortName(event.host()) + " " + Trouble.after(seconds(event.time())));
		}
	}

	@Override
	public LogStory story() {
		boolean failing = fencing != null && !isFenced && !isSpared;
		List<LogStory.Step> told = new ArrayList<>(steps);
		if (failing && failures == 0) {
			told.add(new LogStory.Step("fencing not finished yet in these logs", fencing, seconds(fencing.time())));
		}
		return new LogStory(about, !failing, List.copyOf(told));
	}
}
