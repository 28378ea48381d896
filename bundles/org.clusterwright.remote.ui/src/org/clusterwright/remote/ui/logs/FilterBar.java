package org.clusterwright.remote.ui.logs;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.clusterwright.remote.ui.cluster.PlaceBadge;
import org.clusterwright.remote.ui.logs.History.Span;
import org.clusterwright.status.live.LiveCluster;
import org.clusterwright.status.logs.LogFilter;
import org.clusterwright.status.logs.Severity;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.SWT;
import org.eclipse.swt.widgets.Button;
import org.eclipse.swt.widgets.Combo;
import org.eclipse.swt.widgets.Composite;
import org.eclipse.swt.widgets.Control;
import org.eclipse.swt.widgets.Label;
import org.eclipse.swt.widgets.Menu;
import org.eclipse.swt.widgets.MenuItem;
import org.eclipse.swt.widgets.Text;

/** What lines are shown: text, severity, programs, and the range of times where there is one. A text counts a moment after the last key. */
final class FilterBar extends Composite {
	private static final int PAUSE = 200;
	private static final int MOST_NAMED = 3;
	private static final int PATTERN = Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE;
	private static final List<Severity> SEVERITIES = List.of(Severity.DEBUG, Severity.WARNING, Severity.ERROR);

	private final PlaceBadge badge;
	private final Label cluster;
	private final Text text;
	private final Button pattern;
	private final Combo severity;
	private final Button programs;
	private final Button range;
	private final Label found;
	private final Button stop;
	private final Consumer<LogFilter> changed;
	private final Runnable typed = this::typed;
	private LogFilter wanted = LogFilter.ALL;
	private List<String> known = List.of();

	/**
	 * @param changed is told what is wanted now
	 * @param cancel  ends the search
	 */
	FilterBar(Composite parent, Consumer<LogFilter> changed, Runnable cancel) {
		super(parent, SWT.NONE);
		this.changed = changed;
		badge = new PlaceBadge(this);
		badge.setVisible(false);
		cluster = new Label(this, SWT.NONE);
		cluster.setData("org.clusterwright.id", "logs.cluster");
		cluster.setVisible(false);
		text = new Text(this, SWT.SEARCH | SWT.ICON_SEARCH | SWT.ICON_CANCEL);
		text.setMessage(Messages.filter_text);
		text.setData("org.clusterwright.id", "logs.filter");
		text.addListener(SWT.Modify, e -> getDisplay().timerExec(PAUSE, typed));
		text.addListener(SWT.DefaultSelection, e -> typed());
		pattern = new Button(this, SWT.TOGGLE);
		pattern.setText(".*");
		pattern.setToolTipText(Messages.filter_pattern);
		pattern.addListener(SWT.Selection, e -> typed());
		severity = new Combo(this, SWT.READ_ONLY);
		severity.setItems(Messages.filter_all, Messages.filter_warnings, Messages.filter_errors, Messages.filter_events);
		severity.setToolTipText(Messages.filter_severity);
		severity.setData("org.clusterwright.id", "logs.severity");
		severity.select(0);
		severity.addListener(SWT.Selection, e -> use(severity(severity.getSelectionIndex())));
		programs = new Button(this, SWT.PUSH);
		programs.setData("org.clusterwright.id", "logs.programs");
		programs.addListener(SWT.Selection, e -> choosePrograms());
		range = new Button(this, SWT.PUSH);
		range.setToolTipText(Messages.filter_allTimes);
		range.setData("org.clusterwright.id", "logs.range");
		range.setVisible(false);
		range.addListener(SWT.Selection, e -> use(wanted.between(Long.MIN_VALUE, Long.MAX_VALUE)));
		found = new Label(this, SWT.NONE);
		found.setData("org.clusterwright.id", "logs.found");
		stop = new Button(this, SWT.PUSH);
		stop.setText(Messages.filter_stop);
		stop.setVisible(false);
		stop.addListener(SWT.Selection, e -> cancel.run());
		setLayout(new WrappingRow(text, cluster));
		show(wanted);
	}

	/** What the user has chosen in the list, whose last entry are the events. */
	private LogFilter severity(int choice) {
		boolean events = choice == SEVERITIES.size();
		return new LogFilter(wanted.since(), wanted.until(), wanted.hosts(), wanted.programs(), events ? Severity.DEBUG : SEVERITIES.get(choice), events, wanted.text());
	}

	private void typed() {
		if (isDisposed() || text.getText().equals(text(wanted)) && pattern.getSelection() == isPattern(wanted)) {
			return;
		}
		String problem = pattern.getSelection() ? problem(text.getText()) : null;
		text.setToolTipText(problem);
		text.setForeground(problem == null ? null : LogColours.of(this).error());
		if (problem == null) {
			use(pattern.getSelection() && !text.getText().isEmpty() ? wanted.matching(Pattern.compile(text.getText(), PATTERN)) : wanted.containing(text.getText()));
		}
	}

	private static String text(LogFilter filter) {
		return filter.text().map(Pattern::pattern).orElse("");
	}

	private static boolean isPattern(LogFilter filter) {
		return filter.text().filter(p -> (p.flags() & Pattern.LITERAL) == 0).isPresent();
	}

	private static String problem(String written) {
		try {
			Pattern.compile(written);
			return null;
		} catch (PatternSyntaxException e) {
			return NLS.bind(Messages.filter_badPattern, e.getDescription());
		}
	}

	private void choosePrograms() {
		Menu menu = new Menu(programs);
		item(menu, SWT.RADIO, Messages.filter_allPrograms, wanted.programs().isEmpty(), List.of());
		new MenuItem(menu, SWT.SEPARATOR);
		for (String program : known) {
			List<String> next = new ArrayList<>(wanted.programs());
			if (!next.remove(program)) {
				next.add(program);
			}
			item(menu, SWT.CHECK, program, wanted.programs().contains(program), next);
		}
		menu.setLocation(programs.toDisplay(0, programs.getSize().y));
		menu.addListener(SWT.Hide, e -> getDisplay().asyncExec(menu::dispose));
		menu.setVisible(true);
	}

	private void item(Menu menu, int style, String name, boolean chosen, List<String> next) {
		MenuItem item = new MenuItem(menu, style);
		item.setText(name.replace("&", "&&"));
		item.setSelection(chosen);
		item.addListener(SWT.Selection, e -> {
			if (style != SWT.RADIO || item.getSelection()) {
				use(wanted.ofPrograms(next));
			}
		});
	}

	/** Wants other lines, and tells so. */
	void use(LogFilter next) {
		show(next);
		changed.accept(next);
	}

	private void show(LogFilter next) {
		wanted = next;
		if (!text.getText().equals(text(next))) {
			text.setText(text(next));
		}
		if (next.text().isPresent()) {
			pattern.setSelection(isPattern(next));
		}
		severity.select(next.events() ? SEVERITIES.size() : Math.max(0, SEVERITIES.indexOf(next.severity())));
		String some = next.programs().size() < MOST_NAMED ? String.join(", ", next.programs()) : NLS.bind(Messages.filter_programs, next.programs().size());
		programs.setText((next.programs().isEmpty() ? Messages.filter_allPrograms : some).replace("&", "&&") + " \u25be");
		boolean cut = next.since() != Long.MIN_VALUE || next.until() != Long.MAX_VALUE;
		if (cut) {
			range.setText(LogTimes.span(new Span(next.since(), next.until())) + "  ✕");
		}
		range.setVisible(cut);
		getParent().layout(new Control[] {found});
	}

	/** Where the lines are from. The badge of a running cluster stands only above lines that all come from it. */
	void setSources(Optional<LiveCluster> followed, List<String> files) {
		String live = followed.map(c -> files.isEmpty() ? c.name() : NLS.bind(Messages.source_live, c.name())).orElse("");
		String some = files.size() > 1 ? NLS.bind(Messages.source_files, files.size()) : String.join("", files);
		String text = (live.isEmpty() || some.isEmpty() ? live + some : live + " + " + some).replace("&", "&&");
		boolean site = followed.isPresent() && files.isEmpty();
		if (badge.getVisible() != site || !cluster.getText().equals(text)) {
			followed.map(LiveCluster::place).ifPresent(badge::show);
			cluster.setText(text);
			cluster.setToolTipText(String.join("\n", files).replace("&", "&&"));
			badge.setVisible(site);
			cluster.setVisible(!text.isEmpty());
			getParent().layout(new Control[] {found});
		}
	}

	/** The programs that the logs are of. */
	void setPrograms(List<String> names) {
		known = names;
	}

	/** How many lines there are, or how far the search has come. */
	void setFound(String count, boolean searching) {
		if (!count.equals(found.getText()) || searching != stop.getVisible()) {
			boolean wider = searching != stop.getVisible() || count.length() != found.getText().length();
			found.setText(count);
			stop.setVisible(searching);
			if (wider) {
				getParent().layout(new Control[] {found});
			}
		}
	}

	/** To type what to look for. */
	void search() {
		text.setFocus();
		text.selectAll();
	}
}
