package org.clusterwright.remote.ui.logs;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.clusterwright.model.text.VisibleText;
import org.clusterwright.status.logs.LogFile;
import org.clusterwright.status.logs.LogFiles;
import org.clusterwright.status.logs.LogFilter;
import org.clusterwright.status.logs.LogIndex;
import org.clusterwright.status.logs.LogLines;
import org.clusterwright.status.logs.LogView;
import org.eclipse.core.runtime.ILog;
import org.eclipse.core.runtime.jobs.Job;
import org.eclipse.osgi.util.NLS;
import org.eclipse.swt.widgets.Display;

/** The logs of a view, and which of their lines are wanted. They are read and searched on other threads; whoever shows them is told on the UI thread, and only when there is something new. */
final class OpenLogs implements Closeable {
	private final Display display;
	private final Runnable changed;
	private final Consumer<String> failed;
	private final AtomicBoolean asked = new AtomicBoolean();
	private final List<LogFiles> files = new ArrayList<>();
	private final LogIndex index = new LogIndex();
	private final Clocks clocks = new Clocks(index, this::ask);
	private final Tails tails = new Tails(index, clocks, this::ask);
	private final LogView events;
	private LogFilter filter = LogFilter.ALL;
	/** Null while all lines are wanted. */
	private LogView found;
	private volatile boolean closed;

	/**
	 * @param changed on the UI thread: there are other lines
	 * @param failed  on the UI thread: something could not be read, in a sentence
	 */
	OpenLogs(Display display, Runnable changed, Consumer<String> failed) {
		this.display = display;
		this.changed = changed;
		this.failed = failed;
		index.addListener(this::ask);
		events = index.view(LogFilter.ALL.ofEvents(), this::ask);
	}

	/** From any thread: one call on the UI thread for as many changes as there are until then. */
	private void ask() {
		if (asked.compareAndSet(false, true)) {
			onScreen(() -> {
				asked.set(false);
				changed.run();
			});
		}
	}

	private void onScreen(Runnable work) {
		if (!closed && !display.isDisposed()) {
			display.asyncExec(() -> {
				if (!closed) {
					work.run();
				}
			});
		}
	}

	LogIndex index() {
		return index;
	}

	Clocks clocks() {
		return clocks;
	}

	Tails tails() {
		return tails;
	}

	/** All lines. */
	LogLines all() {
		return index.lines();
	}

	/** Those that tell of events of the cluster. */
	LogLines events() {
		return events.lines();
	}

	/** The names of those that are not live, without their folders. */
	List<String> files() {
		return index.sources().stream().filter(s -> !s.isLive()).map(s -> s.name().substring(s.name().lastIndexOf('/') + 1)).toList();
	}

	/** Those that are wanted, as far as they have been found. */
	LogLines lines() {
		return found == null ? index.lines() : found.lines();
	}

	LogFilter filter() {
		return filter;
	}

	void filter(LogFilter next) {
		stopSearch();
		filter = next;
		boolean all = next.since() == Long.MIN_VALUE && next.until() == Long.MAX_VALUE && next.hosts().isEmpty() && next.programs().isEmpty() && next.text().isEmpty()
				&& next.severity() == LogFilter.ALL.severity() && !next.events();
		found = all ? null : index.view(next, this::ask);
		changed.run();
	}

	/** What was found so far stays. */
	void stopSearch() {
		if (found != null) {
			found.close();
		}
	}

	boolean isSearching() {
		return found != null && found.isBusy();
	}

	double progress() {
		return found == null ? 1 : found.progress();
	}

	boolean isEmpty() {
		return index.sources().isEmpty() && tails.isEmpty();
	}

	/** Reads files, folders and archives. */
	void open(List<Path> paths) {
		Job job = Job.createSystem(Messages.open_reading, monitor -> {
			LogFiles opened = new LogFiles((name, problem) -> tell(name, problem));
			for (Path path : paths) {
				try {
					if (!closed && opened.add(path) == 0) {
						tell(path.toString(), new IOException(Messages.open_noLogs));
					}
				} catch (IOException e) {
					tell(path.toString(), e);
				}
			}
			synchronized (files) {
				files.add(opened);
			}
			for (LogFile file : opened.files()) {
				index.add(file);
			}
			if (closed) {
				release();
			}
			ask();
		});
		job.schedule();
	}

	private void tell(String name, IOException problem) {
		String why = problem.getMessage() == null ? problem.getClass().getSimpleName() : problem.getMessage();
		onScreen(() -> failed.accept(VisibleText.of(why.contains(name) ? why : NLS.bind(Messages.open_failed, name, why))));
	}

	@Override
	public void close() {
		closed = true;
		stopSearch();
		events.close();
		tails.close();
		// Ending tails talks to hosts.
		Thread.ofPlatform().daemon().name("closes logs").start(this::release);
	}

	private void release() {
		try {
			index.close();
			synchronized (files) {
				while (!files.isEmpty()) {
					files.removeLast().close();
				}
			}
		} catch (IOException e) {
			ILog.of(OpenLogs.class).warn("a log was not closed", e);
		}
	}
}
