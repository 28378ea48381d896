package org.clusterwright.remote.ui.logs;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.clusterwright.model.findings.Place;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.remote.ui.logs.History.Lane;
import org.clusterwright.remote.ui.logs.History.Mark;
import org.clusterwright.remote.ui.logs.History.Span;
import org.clusterwright.status.live.LiveNode;
import org.clusterwright.status.logs.LogEvent;
import org.clusterwright.status.logs.LogExtent;
import org.clusterwright.status.logs.LogFilter;
import org.clusterwright.status.logs.LogLines;
import org.clusterwright.status.logs.LogMoment;
import org.clusterwright.status.logs.LogStory;
import org.clusterwright.ui.Controls;
import org.eclipse.jface.layout.GridDataFactory;
import org.eclipse.jface.layout.GridLayoutFactory;
import org.eclipse.jface.layout.PixelConverter;
import org.eclipse.jface.window.Window;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.custom.CTabFolder;
import org.eclipse.swt.custom.SashForm;
import org.eclipse.swt.custom.StackLayout;
import org.eclipse.swt.custom.StyledText;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;

/** The logs on the screen: what is wanted of them, what happened, and the lines. */
final class LogsPanel extends Composite {
	private static final Duration BETWEEN_VERDICTS = Duration.ofSeconds(1);
	/** Of the height, for what happened. */
	private static final double MOST_ABOVE = 0.6;
	/** In lines of text. A lower view shows only the log lines. */
	private static final int LEAST_FOR_BOTH = 6;

	private final LogWays ways;
	private final Herald herald;
	private final HostColours hosts = new HostColours();
	private final List<String> highlights = new ArrayList<>();
	private final Newest<Historian.Lines, History> historian = new Newest<>(getDisplay(), Duration.ZERO, new Historian()::tell, this::tell);
	private final MessageLine message;
	private final FilterBar filter;
	private final StackLayout stack = new StackLayout();
	private final Composite body;
	private final EmptyLogs empty;
	private final SashForm sash;
	private final CTabFolder tabs;
	private final LogPages pages;
	private final Timeline timeline;
	private final StoryPane story;
	/** What the selected event means. */
	private final StoryPane meaning;
	private final LineList list;
	private final LineCommands commands;
	private Bookmarks bookmarks = new Bookmarks();
	private OpenLogs logs;
	private LogLines shown;
	/** What the history is made of. */
	private LogLines read;
	private LogLines events;
	private History history = History.NONE;
	private Newest<Findings.Input, Findings> judge = newJudge();
	private Findings findings = Findings.NONE;
	private List<Lane> lanes = List.of();
	/** Of the lanes. */
	private List<String> hostNames = List.of();
	/** The event that is looked at. */
	private Optional<Mark> chosen = Optional.empty();
	private boolean searched;
	private int[] given = {};

	LogsPanel(Composite parent, LogWays ways) {
		super(parent, SWT.NONE);
		this.ways = ways;
		herald = new Herald(this, ways.getViewSite(), line -> {
			ways.activate();
			go(line);
		});
		GridLayoutFactory.fillDefaults().spacing(0, 0).applyTo(this);
		message = new MessageLine(this);
		logs = new OpenLogs(getDisplay(), this::refresh, message::show);
		filter = new FilterBar(this, this::filtered, () -> logs.stopSearch());
		GridDataFactory.fillDefaults().grab(true, false).applyTo(filter);
		body = new Composite(this, SWT.NONE);
		body.setLayout(stack);
		GridDataFactory.fillDefaults().grab(true, true).applyTo(body);
		empty = new EmptyLogs(body, ways);
		tabs = new CTabFolder(body, SWT.BOTTOM | SWT.FLAT);
		story = new StoryPane(tabs, "logs.story", this::follow);
		Composite linesPage = new Composite(tabs, SWT.NONE);
		GridLayoutFactory.fillDefaults().spacing(0, 1).applyTo(linesPage);
		sash = new SashForm(linesPage, SWT.VERTICAL | SWT.SMOOTH);
		GridDataFactory.fillDefaults().grab(true, true).applyTo(sash);
		timeline = new Timeline(sash);
		list = new LineList(sash);
		meaning = new StoryPane(linesPage, "logs.meaning", this::follow);
		meaning.control().setAlwaysShowScrollBars(false);
		GridDataFactory.fillDefaults().grab(true, false).applyTo(meaning.control());
		pages = new LogPages(tabs, story.control(), linesPage, list);
		commands = new LineCommands(this, list);
		new ListMenu(this, list, commands);
		sash.addListener(SWT.Resize, e -> share());
		timeline.onRange(r -> filter(logs.filter().between(r.map(Span::from).orElse(Long.MIN_VALUE), r.map(Span::to).orElse(Long.MAX_VALUE))));
		timeline.onChoose(n -> go(history.marks().get(n).event().line()));
		timeline.onMoment(this::go);
		timeline.onHost(this::toggleHost);
		new HostMenu(this, timeline);
		list.onSelect(this::selected);
		stack.topControl = empty;
		showFilter(false);
		addListener(SWT.Dispose, e -> {
			historian.close();
			judge.close();
			logs.close();
		});
	}

	private Newest<Findings.Input, Findings> newJudge() {
		return new Newest<>(getDisplay(), BETWEEN_VERDICTS, new Findings.Reader()::read, next -> {
			if (next != findings) {
				findings = next;
				explain();
				pages.announce(next.diagnosis());
			}
		});
	}

	/** The lines or the design have changed. */
	void judge() {
		if (logs.all().size() > 0) {
			judge.use(new Findings.Input(logs.all(), ways.design(logs.all().hosts())));
		}
	}

	Herald herald() {
		return herald;
	}

	LogPages pages() {
		return pages;
	}

	OpenLogs logs() {
		return logs;
	}

	Tails tails() {
		return logs.tails();
	}

	LineList list() {
		return list;
	}

	LineCommands commands() {
		return commands;
	}

	Bookmarks bookmarks() {
		return bookmarks;
	}

	List<LogEvent> events() {
		return history.marks().stream().map(Mark::event).toList();
	}

	/** Those that are listed. */
	LogLines lines() {
		return shown == null ? logs.lines() : shown;
	}

	void say(String text) {
		message.show(text);
	}

	void done(String text) {
		message.tell(text);
	}

	void offer(String text, String link, Runnable work) {
		message.offer(text, link, work);
	}

	void follow(List<LiveNode> nodes) {
		message.hide();
		logs.tails().follow(nodes);
	}

	void stopFollowing() {
		logs.tails().stop();
	}

	/** Begins with nothing again. */
	void closeLogs() {
		logs.close();
		logs = new OpenLogs(getDisplay(), this::refresh, message::show);
		bookmarks = new Bookmarks();
		history = History.NONE;
		chosen = Optional.empty();
		list.show(Lines.NONE);
		judge.close();
		judge = newJudge();
		findings = Findings.NONE;
		filter(LogFilter.ALL);
		pages.reset();
	}

	void filter(LogFilter next) {
		filter.use(next);
	}

	private void filtered(LogFilter next) {
		pages.showLines();
		logs.filter(next);
		colourWords();
		boolean cut = next.since() != Long.MIN_VALUE || next.until() != Long.MAX_VALUE;
		Span whole = history.whole();
		timeline.setRange(cut ? Optional.of(new Span(Math.max(next.since(), whole.from()), Math.min(next.until(), whole.to()))) : Optional.empty());
		list.forgetNews();
	}

	void chooseRange() {
		LogLines all = logs.all();
		RangeDialog dialog = new RangeDialog(getShell(), logs.filter(), all.size() == 0 ? LogMoment.of(Instant.now()) : all.time(all.size() - 1));
		if (dialog.open() == Window.OK) {
			filter(dialog.wanted());
		}
	}

	/** @param word stands out from now on; empty for none at all */
	void highlight(String word) {
		if (word.isEmpty()) {
			highlights.clear();
		} else if (!highlights.contains(word)) {
			highlights.add(word);
		}
		colourWords();
	}

	List<String> highlights() {
		return highlights;
	}

	private void colourWords() {
		List<Highlight> all = new ArrayList<>();
		logs.filter().text().ifPresent(p -> all.add(new Highlight(p, 0)));
		for (int i = 0; i < highlights.size(); i++) {
			all.add(Highlight.word(highlights.get(i), i + 1));
		}
		list.painter().highlight(all);
	}

	void search() {
		filter.search();
	}

	void setWraps(boolean wraps) {
		list.setWraps(wraps);
	}

	/** There are other lines, the search has come further, or a node is in another state. */
	private void refresh() {
		if (isDisposed()) {
			return;
		}
		LogLines now = logs.lines();
		if (now != shown) {
			shown = now;
			bookmarks.find(logs.all());
			list.show(new ListedLines(now, hosts, bookmarks));
			filter.setPrograms(now.programs());
		}
		if (logs.all() != read || logs.events() != events) {
			read = logs.all();
			events = logs.events();
			historian.use(new Historian.Lines(read, events));
			judge();
		}
		boolean searching = logs.isSearching();
		if (searching || searched || tails().isEmpty()) {
			// What a search finds is not new.
			list.forgetNews();
		}
		searched = searching;
		String count = "%,d".formatted(now.size());
		filter.setFound(searching ? NLS.bind(Messages.filter_searching, count, Math.round(logs.progress() * 100))
				: now.size() == 1 ? Messages.filter_oneLine : NLS.bind(Messages.filter_lines, count), searching);
		filter.setSources(logs.files().isEmpty() ? tails().source() : tails().cluster(), logs.files());
		showLanes();
		explain();
		if (stack.topControl != (logs.isEmpty() ? empty : tabs)) {
			boolean hadFocus = isInEmpty(getDisplay().getFocusControl());
			stack.topControl = logs.isEmpty() ? empty : tabs;
			showFilter(!logs.isEmpty());
			body.layout();
			if (hadFocus) {
				// The layout may be deferred, and a hidden control takes no focus.
				stack.topControl.setVisible(true);
				focus();
			}
		}
	}

	private boolean isInEmpty(Control control) {
		return control != null && (control == empty || isInEmpty(control.getParent()));
	}

	private void showFilter(boolean visible) {
		Controls.show(filter, visible);
		filter.requestLayout();
	}

	/** A lane for each host that has lines, and for each node that is followed. */
	void showLanes() {
		herald.listen(tails());
		hostNames = names();
		logs.clocks().correct(logs.all().hosts(), history.clocks());
		Map<String, Long> clocks = logs.index().clocks();
		List<Lane> now = hostNames.stream().map(n -> {
			Optional<Tails.State> state = tails().state(n);
			return new Lane(VisibleText.of(n), hosts.number(n), (state.map(Tails.State::text).orElse("") + (clocks.containsKey(n) ? " " + HostMenu.clock(clocks.get(n)) : "")).strip(), state.map(Tails.State::why).orElse(""), LogFilter.isWanted(n, logs.filter().hosts()));
		}).toList();
		if (!now.equals(lanes)) {
			boolean more = now.size() != lanes.size();
			lanes = now;
			timeline.show(history.with(lanes));
			if (more) {
				share();
			}
		}
	}

	private void tell(History next) {
		boolean more = next.stories().size() != history.stories().size();
		history = next;
		chosen = chosen.flatMap(c -> next.at(c.event().line()));
		showLanes();
		timeline.show(next.with(lanes));
		timeline.select(chosen.map(Mark::number).orElse(-1));
		if (!next.stories().isEmpty()) {
			// The last one is told without a click, and goes on while it is looked at.
			timeline.suggest(next.span(next.newest().get(0)), more);
		}
		explain();
		herald.tell(next);
	}

	/** What happened gets the height that it needs, until the user gives it another. */
	private void share() {
		int whole = sash.getClientArea().height;
		boolean both = whole >= new PixelConverter(this).convertHeightInCharsToPixels(LEAST_FOR_BOTH);
		if (whole > 0 && both != timeline.getVisible()) {
			timeline.setVisible(both);
			sash.layout();
		}
		if (whole > 0 && (given.length == 0 || Arrays.equals(given, sash.getWeights()))) {
			int height = Math.min(timeline.wantedHeight(), (int) (whole * MOST_ABOVE));
			sash.setWeights(height, whole - height);
			given = sash.getWeights();
		}
	}

	/** Bookmarks are others. */
	void marked() {
		list.show(new ListedLines(lines(), hosts, bookmarks));
	}

	/** As the logs name them: nodes that are followed in the order of their design, then others. */
	private List<String> names() {
		List<String> left = new ArrayList<>(logs.all().hosts());
		left.sort(null);
		List<String> names = new ArrayList<>();
		for (LiveNode node : tails().nodes()) {
			List<String> own = left.stream().filter(h -> LogFilter.isWanted(h, List.of(node.name()))).toList();
			names.addAll(own.isEmpty() ? List.of(node.name()) : own);
			left.removeAll(own);
		}
		names.addAll(left);
		return names;
	}

	/** As its logs name it. */
	String host(int lane) {
		return hostNames.get(lane);
	}

	private void toggleHost(int lane) {
		String host = host(lane);
		List<String> wanted = new ArrayList<>(logs.filter().hosts());
		if (!wanted.remove(host)) {
			wanted.add(host);
		}
		filter(logs.filter().ofHosts(wanted.size() == lanes.size() ? List.of() : wanted));
	}

	private void follow(Passage passage) {
		if (passage.style() == Passage.Style.ELEMENT) {
			element().ifPresent(ways::reveal);
		} else {
			go(passage.line());
		}
	}

	/** To a line by its number. */
	private void go(int line) {
		int index = lines().indexOf(line);
		if (index >= lines().size() || lines().number(index) != line) {
			// The filter hides it.
			filter(LogFilter.ALL);
		}
		pages.showLines();
		list.go(lines().indexOf(line));
		look(history.at(line));
	}

	/** To a time: to the story that begins there, else to the lines. */
	private void go(long time) {
		list.go(Math.min(lines().at(time), lines().size() - 1));
	}

	/** Another line is selected: where it tells of an event, that is explained. */
	private void selected() {
		if (list.caret() >= 0) {
			pages.showLines();
		}
		look(list.caret() < 0 ? Optional.empty() : history.at(lines().number(list.caret())));
	}

	private void look(Optional<Mark> event) {
		if (!event.equals(chosen)) {
			chosen = event;
			timeline.reveal(event.flatMap(e -> history.story(e.event())).map(history::span), event.map(Mark::number).orElse(-1));
			explain();
		}
	}

	private void explain() {
		String element = element().map(e -> NLS.bind(Messages.story_element, e.line())).orElse("");
		story.show(Paragraphs.ofAnswer(findings, history, tails().unread(history.read().stream().map(LogExtent::host).toList())));
		StyledText strip = meaning.control();
		String before = strip.getText();
		chosen.ifPresent(c -> meaning.show(Paragraphs.ofEvent(c.event(), element)));
		if (strip.getVisible() != chosen.isPresent() || !before.equals(strip.getText())) {
			Controls.show(strip, chosen.isPresent());
			strip.getParent().layout();
		}
	}

	private Optional<Place> element() {
		return chosen.flatMap(c -> c.event().about().or(() -> history.story(c.event()).map(LogStory::about))).flatMap(ways::inDesign);
	}

	void focus() {
		if (stack.topControl == empty) {
			empty.focus();
		} else {
			pages.front().setFocus();
		}
	}
}
