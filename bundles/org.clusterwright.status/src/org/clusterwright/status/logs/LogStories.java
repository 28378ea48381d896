package org.clusterwright.status.logs;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Puts the events of all hosts together to stories. They must come in the order of time. */
public final class LogStories {
	/** Of a log that says the same for months only so much is told. */
	private static final int MOST = 2000;

	private final Map<String, Trouble> open = new LinkedHashMap<>();
	private final List<Trouble> all = new ArrayList<>();
	private final Silence silence = new Silence();

	/** The stories of events in any order, whose hosts' clocks are ahead by so much; see {@link LogClocks#guess}. */
	public static List<LogStory> of(List<LogEvent> events, Map<String, Long> clocks) {
		LogStories stories = new LogStories();
		events.stream().map(e -> e.earlier(clocks.getOrDefault(shortName(e.host()), 0L))).sorted(Comparator.comparingLong(LogEvent::time)).forEach(stories::add);
		return stories.all();
	}

	/** Tells on. */
	public void add(LogEvent event) {
		silence.add(event);
		for (Trouble trouble : open.values()) {
			if (trouble instanceof LostNode lost) {
				lost.others(event);
			}
		}
		event.about().ifPresent(about -> add(event, about));
	}

	private void add(LogEvent event, LogEvent.Subject about) {
		String key = key(event, about);
		Trouble trouble = open.get(key);
		if (trouble != null && trouble.goesOn(event)) {
			trouble.add(event);
		} else if ((event.rule().tone() == EventRule.Tone.BAD || trouble == null && event.rule().id().equals("fenced")) && all.size() < MOST) {
			Trouble begun = about.kind().equals("node") ? new LostNode(event, about, silence.before(event), times(about, event)) : new OtherTrouble(event, about);
			open.put(key, begun);
			all.add(begun);
		}
	}

	/** A node has one name in the design and perhaps a longer one in a log; a bond is its host's own. */
	private static String key(LogEvent event, LogEvent.Subject about) {
		String name = about.name();
		return about.kind() + ' ' + (about.kind().equals("node") ? shortName(name) : about.kind().equals("bond") ? name + ' ' + event.host() : name);
	}

	static String shortName(String host) {
		int dot = host.indexOf('.');
		return dot > 0 && !Character.isDigit(host.charAt(0)) ? host.substring(0, dot) : host;
	}

	/** How often the node was lost in the hour before. */
	private long times(LogEvent.Subject about, LogEvent event) {
		return all.stream().filter(t -> t instanceof LostNode lost && lost.isSame(about) && !lost.leftQuietly() && event.time() - lost.begin() < LostNode.LOOP_MILLIS).count();
	}

	/** All so far, by their beginnings. */
	public List<LogStory> all() {
		return all.stream().map(Trouble::story).sorted(Comparator.comparingLong(LogStory::begin)).toList();
	}
}
